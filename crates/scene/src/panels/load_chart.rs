//! Controls and charts for the machines of lessons 1 and 2.
//!
//! The slider for the number of users is logarithmic, from one to a million. The chart shows
//! response times against the number of users for a single server, and throughput against the
//! number of web servers otherwise.

use model::frame::{Load, Point, Service};
use model::words::{Words, plain};

use crate::graphics::chart::{Axis, Chart, Scale, Series, SeriesStyle};
use crate::text::labels::{args, grouped};
use crate::text::machines::duration;

/// The queue limits that the user can choose. The last one is never reached, because the machine runs
/// out of memory first.
pub const LIMITS: [u32; 4] = [100, 1_000, 10_000, 1_000_000];

/// The smallest choice that is not below `queue_limit`.
pub fn limit_of(queue_limit: u32) -> u32 {
    LIMITS.into_iter().find(|limit| *limit >= queue_limit).unwrap_or(LIMITS[3])
}

/// The number of users that send a request at once in a burst.
pub const BURST: u32 = 100_000;

/// The last step of the slider. The first one is 0.
pub const STEPS_MAX: u32 = 120;

/// The number of slider steps for each power of ten.
const STEPS_PER_DECADE: f64 = 20.0;

/// The number of users at a step of the slider, rounded to two significant digits.
pub fn users_at(step: u32) -> u32 {
    let exact = 10_f64.powf(f64::from(step.min(STEPS_MAX)) / STEPS_PER_DECADE);
    let unit = 10_f64.powf((exact.log10().floor() - 1.0).max(0.0));
    ((exact / unit).round() * unit) as u32
}

/// The slider step that is closest to a number of users.
pub fn step_of(users: u32) -> u32 {
    (f64::from(users.max(1)).log10() * STEPS_PER_DECADE).round() as u32
}

/// The text key of the chart's heading.
pub fn title(load: &Load) -> &'static str {
    if load.web_servers == 0 { "chart.latency" } else { "chart.throughput" }
}

/// The text key of the explanation below the chart.
pub fn hint(load: &Load) -> &'static str {
    if load.service.is_some() { "chart.hint-theory" } else { "chart.hint" }
}

/// The chart for a load. Each point is a separate measurement, so no line joins them. For a single
/// server, the chart also shows the mean response time that queueing theory predicts.
pub fn chart(load: &Load, words: &Words) -> Chart {
    let single = load.web_servers == 0;
    let coordinates = |point: &Point| match single {
        true => (f64::from(point.users), in_ms(point.mean_us)),
        false => (f64::from(point.web_servers), f64::from(point.answered)),
    };
    let axis = |name, scale, least, most| Axis {
        title: words.text(&format!("chart.{name}")).to_string(),
        scale,
        min_range: Some((least, most)),
    };
    let series = |name, points, style| Series {
        name: words.text(&format!("chart.{name}")).to_string(),
        points,
        style,
    };
    let (x, y) = match single {
        true => (
            axis("users", Scale::Logarithmic, 1_000.0, 1_000_000.0),
            axis("mean-ms", Scale::Logarithmic, 1.0, 10_000.0),
        ),
        false => {
            (axis("web-servers", Scale::Linear, 0.0, 8.0), axis("answered", Scale::Linear, 0.0, 4_000.0))
        }
    };
    let measured = series("measured", load.points.iter().map(coordinates).collect(), SeriesStyle::Marks);
    let measuring = series("measuring", load.point.iter().map(coordinates).collect(), SeriesStyle::Marks);
    let theory = load.service.as_ref().map(|service| series("theory", theory(service), SeriesStyle::Line));
    Chart { x, y, series: [measured, measuring].into_iter().chain(theory).collect() }
}

/// The predicted response times. The curve has a point for each slider step, and additional ones
/// close to saturation, where it is steep.
fn theory(service: &Service) -> Vec<(f64, f64)> {
    let limit = service.users_max();
    let steps =
        (STEPS_PER_DECADE as u32 * 3..=STEPS_MAX).map(users_at).take_while(|users| *users < limit / 16 * 15);
    let steep = (4..=13).map(|power| limit - (limit >> power));
    let point = |users: u32| Some((f64::from(users), in_ms(service.expected_latency_us(users)?)));
    steps.chain(steep).filter_map(point).collect()
}

fn in_ms(us: u64) -> f64 {
    us as f64 / 1_000.0
}

/// A table column: the suffix of its heading's text key, and a function that formats its cells.
type Column = (&'static str, fn(&Load, &Point, &Words) -> String);

const USERS: Column = ("users", |_, point, _| grouped(point.users.into()));
const WEB_SERVERS: Column = ("web-servers", |_, point, _| point.web_servers.to_string());
const ARRIVED: Column = ("arrived", |_, point, _| grouped(point.arrived.into()));
const ANSWERED: Column = ("answered", |_, point, _| grouped(point.answered.into()));
const MEAN: Column = ("mean", |_, point, words| duration(point.mean_us, words));
const THEORY: Column = ("theory", |load, point, words| {
    let expected = load.service.as_ref().and_then(|service| service.expected_latency_us(point.users));
    expected.map_or_else(|| words.text("chart.no-balance").to_string(), |us| duration(us, words))
});
const P50: Column = ("half-within", |_, point, words| duration(point.p50_us, words));
const P99: Column = ("most-within", |_, point, words| duration(point.p99_us, words));
const MEASURED_FOR: Column =
    ("measured-for", |_, point, words| words.fill("load.s", &args([("number", plain(point.ms / 1_000))])));

/// The measurements as a table: the headings, and one row per point. The current measurement is the
/// last row.
pub fn table(load: &Load, words: &Words) -> (Vec<String>, Vec<Vec<String>>) {
    let columns: &[Column] = match load.web_servers {
        0 => &[USERS, ARRIVED, ANSWERED, MEAN, THEORY, P50, P99, MEASURED_FOR],
        _ => &[USERS, WEB_SERVERS, ARRIVED, ANSWERED, P50, P99, MEASURED_FOR],
    };
    let heading = |(name, _): &Column| words.text(&format!("chart.{name}")).to_string();
    let row =
        |point: &Point| columns.iter().map(|(_, format_cell)| format_cell(load, point, words)).collect();
    (columns.iter().map(heading).collect(), load.points.iter().chain(&load.point).map(row).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_slider_goes_from_one_user_to_a_million() {
        assert_eq!((users_at(0), users_at(STEPS_MAX), users_at(STEPS_MAX + 9)), (1, 1_000_000, 1_000_000));
        assert!((0..=STEPS_MAX).map(users_at).is_sorted());
        for (users, step) in [(1_000, 60), (50_000, 94), (100_000, 100)] {
            assert_eq!((step_of(users), users_at(step)), (step, users));
        }
    }

    #[test]
    fn slider_steps_round_trip() {
        for step in 20..=STEPS_MAX {
            assert_eq!(step_of(users_at(step)), step, "{} users", users_at(step));
        }
    }

    fn point(users: u32, p50_us: u64) -> Point {
        Point {
            users,
            web_servers: 5,
            ms: 4_000,
            arrived: users / 100,
            answered: 990,
            failed: 0,
            mean_us: p50_us,
            p50_us,
            p99_us: p50_us,
        }
    }

    fn load(web_servers: u8) -> Load {
        let service = Service { think_time_us: 100_000_000, service_time_us: 1_000 };
        Load {
            web_servers,
            service: (web_servers == 0).then_some(service),
            points: vec![point(50_000, 2_500)],
            point: Some(point(200_000, 40_000)),
            ..Load::default()
        }
    }

    #[test]
    fn single_server_plots_latency_and_web_servers_plot_throughput() {
        let words = crate::cluster::tests::keys();
        let coordinates_of = |load: &Load| {
            let series = chart(load, &words).series.into_iter();
            series
                .filter(|series| series.style == SeriesStyle::Marks)
                .map(|series| series.points)
                .collect::<Vec<_>>()
        };
        assert_eq!(coordinates_of(&load(0)), [[(50_000.0, 2.5)], [(200_000.0, 40.0)]]);
        assert_eq!(coordinates_of(&load(5)), [[(5.0, 990.0)], [(5.0, 990.0)]]);
        assert_ne!(title(&load(0)), title(&load(5)));
    }

    #[test]
    fn single_server_shows_prediction_in_chart_and_table() {
        let words = crate::cluster::tests::keys();
        assert!(
            chart(&load(5), &words).series.iter().all(|series| series.style == SeriesStyle::Marks),
            "none"
        );
        let chart = chart(&load(0), &words);
        let curve = &chart.series[2];
        assert_eq!(curve.style, SeriesStyle::Line);
        assert!(curve.points.is_sorted_by(|one, next| one.0 < next.0 && one.1 <= next.1), "{curve:?}");
        assert_eq!(curve.points.first(), Some(&(1_000.0, 1.01)));
        let (users, ms) = *curve.points.last().expect("a curve");
        assert!(users < 100_000.0 && (5_000.0..10_000.0).contains(&ms), "up to the top: {users}, {ms}");
        let (headings, rows) = table(&load(0), &words);
        let column = headings.iter().position(|heading| heading == "chart.theory").expect("it is a column");
        let cells: Vec<&str> = rows.iter().map(|row| row[column].as_str()).collect();
        assert_eq!(cells[1], "chart.no-balance", "twice too many");
        assert_eq!(table(&load(5), &words).0.len(), 7);
    }

    #[test]
    fn queue_limit_rounds_up_to_a_choice() {
        for (limit, shown) in
            [(100, 100), (101, 1_000), (10_000, 10_000), (1_000_000, 1_000_000), (u32::MAX, 1_000_000)]
        {
            assert_eq!(limit_of(limit), shown);
        }
    }
}
