//! Draws line and scatter charts with linear or logarithmic axes as SVG shapes. The load panel of
//! lessons 1 and 2 uses them.
//!
//! Series differ in marker shape and dash pattern, so that they can be told apart without colour.

use super::shape::Shape;

pub const WIDTH: f64 = 360.0;

pub const HEIGHT: f64 = 250.0;

/// The plot area. The axes, their labels and the legend lie outside it.
const LEFT: f64 = 48.0;
const RIGHT: f64 = 346.0;
const TOP: f64 = 44.0;
const BOTTOM: f64 = 206.0;

const MARK: f64 = 4.0;

/// A linear axis has at most this many ticks.
const TICKS_MAX: f64 = 6.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub x: Axis,
    pub y: Axis,
    pub series: Vec<Series>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// The quantity and its unit: "Time until all are committed (s)".
    pub title: String,
    pub scale: Scale,
    /// The axis always includes this range, so that it does not rescale with every new point.
    pub min_range: Option<(f64, f64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scale {
    /// Linear, starting at zero.
    Linear,
    /// Logarithmic. Values that are not positive cannot be drawn.
    Logarithmic,
}

impl Scale {
    fn can_show(self, value: f64) -> bool {
        self == Scale::Linear || value > 0.0
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    pub name: String,
    /// Sorted by x, in the units of the axes.
    pub points: Vec<(f64, f64)>,
    pub style: SeriesStyle,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeriesStyle {
    /// Marks only, for independent measurements.
    Marks,
    /// A line without marks, for calculated values.
    Line,
}

/// The range and the ticks of an axis.
#[derive(Clone, Debug, PartialEq)]
struct AxisRange {
    scale: Scale,
    from: f64,
    to: f64,
    ticks: Vec<f64>,
}

impl AxisRange {
    fn of(axis: &Axis, values: impl Iterator<Item = f64>) -> AxisRange {
        let range_ends = axis.min_range.into_iter().flat_map(|(least, most)| [least, most]);
        AxisRange::new(axis.scale, values.chain(range_ends))
    }

    fn new(scale: Scale, values: impl Iterator<Item = f64>) -> AxisRange {
        let (least, most) = values
            .filter(|value| scale.can_show(*value))
            .fold((f64::INFINITY, f64::NEG_INFINITY), |(least, most), value| {
                (least.min(value), most.max(value))
            });
        match scale {
            _ if least > most => AxisRange { scale, from: 1.0, to: 10.0, ticks: vec![1.0, 10.0] },
            Scale::Linear => AxisRange::linear(most),
            Scale::Logarithmic => AxisRange::logarithmic(least, most),
        }
    }

    fn linear(most: f64) -> AxisRange {
        let step = round_step(most.max(f64::MIN_POSITIVE) / (TICKS_MAX - 1.0));
        let steps = (most / step - 1e-9).ceil().max(1.0);
        let ticks = (0..=steps as u32).map(|nth| f64::from(nth) * step).collect();
        AxisRange { scale: Scale::Linear, from: 0.0, to: steps * step, ticks }
    }

    fn logarithmic(least: f64, most: f64) -> AxisRange {
        let first = (least.log10() + 1e-9).floor() as i32;
        let last = ((most.log10() - 1e-9).ceil() as i32).max(first + 1);
        let ticks: Vec<f64> = (first..=last).map(|power| 10f64.powi(power)).collect();
        AxisRange { scale: Scale::Logarithmic, from: ticks[0], to: ticks[ticks.len() - 1], ticks }
    }

    /// The relative position of a value on the axis, from 0 to 1.
    fn fraction(&self, value: f64) -> f64 {
        match self.scale {
            Scale::Linear => (value - self.from) / (self.to - self.from),
            Scale::Logarithmic => (value / self.from).log10() / (self.to / self.from).log10(),
        }
    }
}

/// The smallest of 1, 2, 5, 10, 20, 50, … (at any power of ten) that is not below `step`.
fn round_step(step: f64) -> f64 {
    let power = 10f64.powf(step.log10().floor());
    [1.0, 2.0, 5.0, 10.0]
        .map(|times| times * power)
        .into_iter()
        .find(|round| *round >= step * (1.0 - 1e-9))
        .unwrap_or(step)
}

/// Formats a number for the axes and the table, with at most three decimals and no trailing zeros.
pub(crate) fn number(value: f64) -> String {
    let thousandths = (1_000.0 * value.abs()).round() as i64;
    let sign = if value < 0.0 && thousandths > 0 { "−" } else { "" };
    let text = format!("{sign}{}.{:03}", model::words::grouped(thousandths / 1_000), thousandths % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}

impl Chart {
    /// The contents of the chart, in a view box of [`WIDTH`] by [`HEIGHT`].
    pub fn shapes(&self) -> Vec<Shape> {
        let all = || self.series.iter().flat_map(|series| &series.points);
        let x_range = AxisRange::of(&self.x, all().map(|point| point.0));
        let y_range = AxisRange::of(&self.y, all().map(|point| point.1));
        let mut shapes = self.axes(&x_range, &y_range);
        for (nth, series) in self.series.iter().enumerate() {
            shapes.push(draw_series(nth, series, &x_range, &y_range));
            shapes.push(legend(nth, self.series.len(), series));
        }
        shapes
    }

    fn axes(&self, x_range: &AxisRange, y_range: &AxisRange) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for tick in &y_range.ticks {
            let y = at_y(y_range, *tick);
            shapes.push(line("grid", (LEFT, y), (RIGHT, y)));
            shapes.push(text("tick", (LEFT - 6.0, y + 4.0), "end", number(*tick)));
        }
        for tick in &x_range.ticks {
            let x = at_x(x_range, *tick);
            shapes.push(line("axis", (x, BOTTOM), (x, BOTTOM + 4.0)));
            shapes.push(text("tick", (x, BOTTOM + 18.0), "middle", number(*tick)));
        }
        shapes.push(line("axis", (LEFT, BOTTOM), (RIGHT, BOTTOM)));
        shapes.push(text("axis-title", (2.0, 13.0), "start", self.y.title.clone()));
        shapes.push(text("axis-title", (RIGHT, HEIGHT - 6.0), "end", self.x.title.clone()));
        shapes
    }
}

fn at_x(range: &AxisRange, value: f64) -> f64 {
    LEFT + range.fraction(value) * (RIGHT - LEFT)
}

fn at_y(range: &AxisRange, value: f64) -> f64 {
    BOTTOM - range.fraction(value) * (BOTTOM - TOP)
}

/// Draws a series. Points that a logarithmic axis cannot show appear only in the table.
fn draw_series(nth: usize, series: &Series, x_range: &AxisRange, y_range: &AxisRange) -> Shape {
    let shown =
        series.points.iter().filter(|(x, y)| x_range.scale.can_show(*x) && y_range.scale.can_show(*y));
    let points: Vec<(f64, f64)> = shown.map(|(x, y)| (at_x(x_range, *x), at_y(y_range, *y))).collect();
    let path_data: Vec<String> = points.iter().map(|(x, y)| format!("{x:.1} {y:.1}")).collect();
    let joined = series.style != SeriesStyle::Marks && !path_data.is_empty();
    let line =
        joined.then(|| Shape::new("path").class("line").with("d", format!("M{}", path_data.join(" L"))));
    let marked = points.into_iter().filter(|_| series.style != SeriesStyle::Line);
    let marks = marked.map(|point| mark(nth, point));
    Shape::new("g").class(format!("series s{nth}")).with_children(line.into_iter().chain(marks).collect())
}

/// Draws a marker. Series cycle through three shapes: disc, square and diamond.
fn mark(nth: usize, (x, y): (f64, f64)) -> Shape {
    let size = MARK;
    let form = match nth % 3 {
        0 => format!(
            "M{:.1} {y:.1}a{size} {size} 0 1 0 {} 0a{size} {size} 0 1 0 -{} 0z",
            x - size,
            2.0 * size,
            2.0 * size
        ),
        1 => format!("M{:.1} {:.1}h{}v{}h-{}z", x - size, y - size, 2.0 * size, 2.0 * size, 2.0 * size),
        _ => format!("M{:.1} {y:.1}l{size} -{size}l{size} {size}l-{size} {size}z", x - size),
    };
    Shape::new("path").class("mark").with("d", form)
}

/// The legend entry of a series, in the row above the chart.
fn legend(nth: usize, of: usize, series: &Series) -> Shape {
    let x = LEFT + nth as f64 * (RIGHT - LEFT) / of as f64;
    let line = (series.style != SeriesStyle::Marks).then(|| line("line", (x - 8.0, 29.0), (x + 8.0, 29.0)));
    let mark = (series.style != SeriesStyle::Line).then(|| mark(nth, (x, 29.0)));
    let name = text("name", (x + 14.0, 33.0), "start", series.name.clone());
    let shapes = line.into_iter().chain(mark).chain([name]);
    Shape::new("g").class(format!("series s{nth}")).with_children(shapes.collect())
}

fn line(class: &str, from: (f64, f64), to: (f64, f64)) -> Shape {
    let path_data = format!("M{:.1} {:.1} L{:.1} {:.1}", from.0, from.1, to.0, to.1);
    Shape::new("path").class(class).with("d", path_data)
}

fn text(class: &str, at: (f64, f64), anchor: &str, text: String) -> Shape {
    Shape::new("text")
        .class(class)
        .with("x", format!("{:.1}", at.0))
        .with("y", format!("{:.1}", at.1))
        .with("text-anchor", anchor)
        .with_text(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn axis(title: &str, scale: Scale) -> Axis {
        Axis { title: title.to_string(), scale, min_range: None }
    }

    fn chart() -> Chart {
        let series = |name: &str, points: &[(f64, f64)]| Series {
            name: name.to_string(),
            points: points.to_vec(),
            style: SeriesStyle::Marks,
        };
        Chart {
            x: axis("users", Scale::Logarithmic),
            y: axis("seconds", Scale::Linear),
            series: vec![
                series("one", &[(1.0, 0.2), (100.0, 20.0), (1_000.0, 200.0)]),
                series("other", &[(1.0, 0.2), (1_000.0, 1.7)]),
            ],
        }
    }

    fn picture(chart: &Chart) -> String {
        chart.shapes().iter().map(crate::export::svg::text).collect()
    }

    #[test]
    fn ticks_are_round_and_cover_all_values() {
        for (most, ticks) in [
            (200.0, vec![0.0, 50.0, 100.0, 150.0, 200.0]),
            (1.7, vec![0.0, 0.5, 1.0, 1.5, 2.0]),
            (3_000.0, vec![0.0, 1_000.0, 2_000.0, 3_000.0]),
            (5.0, vec![0.0, 1.0, 2.0, 3.0, 4.0, 5.0]),
        ] {
            assert_eq!(AxisRange::new(Scale::Linear, [most / 3.0, most].into_iter()).ticks, ticks, "{most}");
        }
        for (least, most, ticks) in [
            (1.0, 1_000.0, vec![1.0, 10.0, 100.0, 1_000.0]),
            (0.2, 200.0, vec![0.1, 1.0, 10.0, 100.0, 1_000.0]),
            (5.0, 5.0, vec![1.0, 10.0]),
        ] {
            assert_eq!(
                AxisRange::new(Scale::Logarithmic, [least, most].into_iter()).ticks,
                ticks,
                "{least} to {most}"
            );
        }
        assert_eq!(AxisRange::new(Scale::Linear, [].into_iter()).ticks.len(), 2, "nothing was measured");
    }

    #[test]
    fn values_map_to_axis_fractions() {
        let linear = AxisRange::new(Scale::Linear, [200.0].into_iter());
        let logarithmic = AxisRange::new(Scale::Logarithmic, [1.0, 1_000.0].into_iter());
        for (range, value, fraction) in [
            (&linear, 0.0, 0.0),
            (&linear, 50.0, 0.25),
            (&logarithmic, 1.0, 0.0),
            (&logarithmic, 10.0, 1.0 / 3.0),
            (&logarithmic, 1_000.0, 1.0),
        ] {
            assert!((range.fraction(value) - fraction).abs() < 1e-9, "{value} of {range:?}");
        }
    }

    #[test]
    fn every_point_is_drawn_inside() {
        let chart = chart();
        let picture = picture(&chart);
        assert_eq!(picture.matches("class=\"mark\"").count(), 5 + 2, "five points, two in the legend");
        let numbers = picture.split(['M', 'L', ' ']).filter_map(|part| part.parse::<f64>().ok());
        assert!(numbers.clone().all(|number| (-2.0 * MARK..=WIDTH).contains(&number)), "{picture}");
    }

    #[test]
    fn axis_includes_its_minimum_range() {
        let axis = Axis { title: String::new(), scale: Scale::Logarithmic, min_range: Some((1.0, 10_000.0)) };
        for measured in [&[][..], &[0.0, 40.0]] {
            let range = AxisRange::of(&axis, measured.iter().copied());
            assert_eq!((range.from, range.to), (1.0, 10_000.0), "{measured:?}");
        }
        assert_eq!(
            AxisRange::of(&axis, [0.2, 20_000.0].into_iter()).ticks,
            [0.1, 1.0, 10.0, 100.0, 1e3, 1e4, 1e5]
        );
    }

    #[test]
    fn logarithmic_axis_skips_non_positive_values() {
        let mut chart = chart();
        chart.series[0].points.insert(0, (0.0, 0.1));
        let picture = picture(&chart);
        assert_eq!(picture.matches("class=\"mark\"").count(), 5 + 2);
        assert!(!picture.contains("inf") && !picture.contains("NaN"), "{picture}");
    }

    #[test]
    fn line_series_has_no_marks_in_chart_or_legend() {
        let mut chart = chart();
        chart.series[0].style = SeriesStyle::Line;
        let picture = picture(&chart);
        assert_eq!(picture.matches("class=\"mark\"").count(), 2 + 1, "of the second series alone");
        assert_eq!(picture.matches("class=\"line\"").count(), 2, "and one in the legend");
    }

    #[test]
    fn series_names_are_escaped() {
        let mut chart = chart();
        chart.series[0].name = "<script>".to_string();
        assert!(!picture(&chart).contains("<script"));
    }

    #[test]
    fn numbers_have_no_trailing_zeros() {
        for (value, text) in
            [(0.201, "0.201"), (0.2, "0.2"), (5.0, "5"), (1_000.0, "1,000"), (1234.5, "1,234.5"), (0.0, "0")]
        {
            assert_eq!(number(value), text);
        }
    }
}
