//! The track of the time slider. It shows the leaders of the whole run as bands in the colours of
//! their terms, and icons for key events. Two leaders at the same time share the height of
//! the band.
//!
//! Horizontal positions are in percent, so the track fits a slider of any width without distorting
//! the icons.

use model::frame::{Branch, Mark, MarkKind, SliderTrack};
use model::ids::ServerId;
use model::time::Time;

use crate::graphics::shape::{Shape, term_class};

/// The height of the track in pixels. Icons are at the top, then the bands, then the discarded future.
pub const HEIGHT: u32 = 28;

/// The vertical position and height of the bands.
const BANDS_Y: u32 = 12;
const BAND_HEIGHT: u32 = 10;

/// The vertical position and height of the discarded future.
const BRANCH_Y: u32 = 24;
const BRANCH_HEIGHT: u32 = 4;

/// This many icons fit side by side on the slider of a phone.
const ICONS_MAX: i64 = 25;

/// The minimum length of the slider, in seconds.
const SHORTEST_S: i64 = 10;

/// The length of the slider for a run that ends at `end`: a tenth longer than the run, in whole
/// seconds, so that the handle never jumps back far.
pub fn length(end: Time) -> Time {
    let seconds = (end.ms() * 11 + 9_999) / 10_000;
    Time::from_ms(seconds.max(SHORTEST_S) * 1_000)
}

/// A period without a change of leader.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Band {
    /// The start, in percent of the slider.
    pub from: f64,
    /// The end, in percent of the slider.
    pub to: f64,
    /// The leaders and their terms, in the order in which they were elected. Empty if there
    /// was none.
    pub leaders: Vec<(ServerId, u64)>,
}

/// The position of a time on the slider, in percent.
fn percent(at: Time, length: Time) -> f64 {
    let share = at.us() as f64 / length.us().max(1) as f64 * 100.0;
    (share.clamp(0.0, 100.0) * 100.0).round() / 100.0
}

/// Divides the run into periods with the same leaders.
pub(crate) fn bands(marks: &[Mark], end: Time, length: Time) -> Vec<Band> {
    let (mut bands, mut since, mut leaders) = (Vec::new(), Time::ZERO, Vec::new());
    let mut until = |at: Time, leaders: &[(ServerId, u64)]| {
        let since = std::mem::replace(&mut since, at);
        bands.push(Band { from: percent(since, length), to: percent(at, length), leaders: leaders.to_vec() });
    };
    for mark in marks {
        match mark.kind {
            MarkKind::Leads { server, term } => {
                until(mark.at, &leaders);
                leaders.push((server, term));
            }
            MarkKind::Ends { server } => {
                until(mark.at, &leaders);
                leaders.retain(|(leader, _)| *leader != server);
            }
            _ => {}
        }
    }
    until(end, &leaders);
    bands.retain(|band| band.to > band.from);
    bands
}

/// Draws the track.
pub fn draw(track: &SliderTrack, end: Time, length: Time) -> Vec<Shape> {
    let mut bands = bands(&track.run, end, length);
    // In ordinary server logs, the lack of a leader's band proves nothing.
    let mut gaps = Vec::new();
    if let Some(outages) = &track.outages {
        bands.retain(|band| !band.leaders.is_empty());
        let gap = |class, from, to| {
            bar((percent(from, length), percent(to, length)), BANDS_Y, BAND_HEIGHT).class(class)
        };
        gaps.push(gap("unknown", Time::ZERO, end));
        gaps.extend(outages.iter().map(|outage| gap("outage", outage.start, outage.end)));
    }
    let icons = spaced(&track.run, length).into_iter().filter_map(|mark| icon(mark, length));
    let replaced = track.replaced.as_ref().map(|branch| replaced(&track.run, branch, length));
    let divergence = track.diverges_at.map(|at| parting(at, length));
    std::iter::once(rail())
        .chain(replaced)
        .chain(gaps)
        .chain(bands.iter().map(band))
        .chain(icons)
        .chain(divergence)
        .collect()
}

/// The marks whose icons have room. Of those that would cover each other, the most important stays.
fn spaced(marks: &[Mark], length: Time) -> Vec<&Mark> {
    let rank = |mark: &Mark| match mark.kind {
        MarkKind::Breaks => Some(0),
        MarkKind::Crash => Some(1),
        MarkKind::Leads { .. } => Some(2),
        MarkKind::Answers => Some(3),
        MarkKind::Commits => Some(4),
        MarkKind::Ends { .. } => None,
    };
    let ranked =
        (0..Icon::ALL.len()).flat_map(|nth| marks.iter().filter(move |mark| rank(mark) == Some(nth)));
    let mut kept: Vec<&Mark> = Vec::new();
    for mark in ranked {
        if kept.iter().all(|other| (other.at.us() - mark.at.us()).abs() >= length.us() / ICONS_MAX) {
            kept.push(mark);
        }
    }
    kept
}

/// Draws a fork at the time when the comparison run diverges from this one.
fn parting(at: Time, length: Time) -> Shape {
    let wrapper = Shape::new("svg").class("moment parts").with("x", format!("{}%", percent(at, length)));
    let fork = Shape::new("path").with("d", "M0 28 V14 L-4 2 M0 14 L4 2");
    wrapper.with("overflow", "visible").with_children(vec![fork])
}

/// Draws the future that was discarded when the user rewound and gave a new command. It starts at the
/// time of that command.
fn replaced(run: &[Mark], branch: &Branch, length: Time) -> Shape {
    // Marks at the branch time come from the new command, so they are not part of the old future. Marks
    // at zero are always shared, because a lesson's first leader is marked there.
    let shared = run.iter().filter(|mark| mark.at < branch.from || mark.at == Time::ZERO);
    let marks: Vec<Mark> = shared.chain(&branch.marks).cloned().collect();
    let from = percent(branch.from, length);
    let bands = bands(&marks, branch.end, length).into_iter().filter(|band| band.to > from);
    let bars =
        bands.flat_map(|band| bars(&Band { from: band.from.max(from), ..band }, BRANCH_Y, BRANCH_HEIGHT));
    let branch_line = bar((from, from), BANDS_Y, BRANCH_Y + BRANCH_HEIGHT - BANDS_Y);
    let branch_line = branch_line.class("parting");
    Shape::new("g").class("replaced").with_children(bars.chain([branch_line]).collect())
}

/// The part of the track that the run has not reached yet.
fn rail() -> Shape {
    let y = BANDS_Y + BAND_HEIGHT / 2 - 2;
    Shape::new("rect").class("rail").with("width", "100%").with("y", y).with("height", 4).with("rx", 2)
}

fn band(band: &Band) -> Shape {
    Shape::new("g").class("band").with_children(bars(band, BANDS_Y, BAND_HEIGHT))
}

/// A bar for each leader, stacked, or a single empty bar if there was none.
fn bars(band: &Band, y: u32, height: u32) -> Vec<Shape> {
    let range = (band.from, band.to);
    let share = height / (band.leaders.len() as u32).max(1);
    let of_leader = |(nth, (_, term)): (usize, &(ServerId, u64))| {
        bar(range, y + nth as u32 * share, share).class(term_class(*term))
    };
    match band.leaders.is_empty() {
        true => vec![bar(range, y, height).class("nobody")],
        false => band.leaders.iter().enumerate().map(of_leader).collect(),
    }
}

fn bar((from, to): (f64, f64), y: u32, height: u32) -> Shape {
    Shape::new("rect")
        .with("x", format!("{from}%"))
        .with("y", y)
        .with("width", format!("{}%", ((to - from) * 100.0).round() / 100.0))
        .with("height", height)
}

/// The symbol for one kind of key event.
#[derive(Clone, Copy)]
pub(crate) struct Icon {
    pub name: &'static str,
    outline: &'static str,
}

impl Icon {
    const CRASH: Icon = Icon { name: "crash", outline: "M-4 2 L4 10 M4 2 L-4 10" };
    const LEADS: Icon = Icon { name: "leads", outline: "M-5 10 V3 L-2.5 6 L0 2 L2.5 6 L5 3 V10 Z" };
    const COMMITS: Icon = Icon { name: "commits", outline: "M0 6 V11" };
    const ANSWERS: Icon = Icon { name: "answers", outline: "M-3 5 H3 V9 H0 L-2 11 V9 H-3 Z" };
    const BREAKS: Icon = Icon { name: "breaks", outline: "M0 0 L5.5 10 H-5.5 Z M0 4 V6.5 M0 8.2 V8.5" };
    pub(crate) const ALL: [Icon; 5] = [Icon::LEADS, Icon::CRASH, Icon::COMMITS, Icon::ANSWERS, Icon::BREAKS];

    pub(crate) fn class(self) -> String {
        format!("moment {}", self.name)
    }

    pub(crate) fn path(self) -> Shape {
        Shape::new("path").with("d", self.outline)
    }
}

/// The icon of a key event. `None` for the end of a leadership, which the bands show.
fn icon(mark: &Mark, length: Time) -> Option<Shape> {
    let icon = match mark.kind {
        MarkKind::Crash => Icon::CRASH,
        MarkKind::Leads { .. } => Icon::LEADS,
        MarkKind::Commits => Icon::COMMITS,
        MarkKind::Answers => Icon::ANSWERS,
        MarkKind::Breaks => Icon::BREAKS,
        MarkKind::Ends { .. } => return None,
    };
    // A nested `<svg>` can be positioned in percent without being stretched.
    let wrapper = Shape::new("svg").class(icon.class()).with("x", format!("{}%", percent(mark.at, length)));
    Some(wrapper.with("overflow", "visible").with_children(vec![icon.path()]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::graphics::shape::Content;

    fn mark(ms: i64, kind: MarkKind) -> Mark {
        Mark { event_number: ms as u64, at: Time::from_ms(ms), kind }
    }

    fn leads(ms: i64, index: u8, term: u64) -> Mark {
        mark(ms, MarkKind::Leads { server: ServerId::new(index), term })
    }

    fn ends(ms: i64, index: u8) -> Mark {
        mark(ms, MarkKind::Ends { server: ServerId::new(index) })
    }

    fn value(bar: &Shape, wanted: &str) -> String {
        let found = bar.attributes.iter().find(|(name, _)| *name == wanted);
        found.map(|(_, value)| value.clone()).unwrap_or_default()
    }

    #[test]
    fn bands_follow_each_other_without_a_gap_and_end_with_the_run() {
        let marks = [leads(2_000, 0, 1), ends(4_000, 0), leads(7_000, 1, 2)];
        let (a, b) = (ServerId::new(0), ServerId::new(1));
        let expected = [
            (0.0, 20.0, vec![]),
            (20.0, 40.0, vec![(a, 1)]),
            (40.0, 70.0, vec![]),
            (70.0, 80.0, vec![(b, 2)]),
        ];
        let expected = expected.map(|(from, to, leaders)| Band { from, to, leaders });
        assert_eq!(bands(&marks, Time::from_ms(8_000), Time::from_ms(10_000)), expected);
    }

    #[test]
    fn simultaneous_leaders_share_the_height() {
        let marks = [leads(0, 0, 1), leads(2_000, 1, 2), ends(5_000, 0)];
        let bands = bands(&marks, Time::from_ms(8_000), Time::from_ms(10_000));
        let (a, b) = ((ServerId::new(0), 1), (ServerId::new(1), 2));
        let leaders: Vec<_> = bands.iter().map(|band| band.leaders.clone()).collect();
        assert_eq!(leaders, [vec![a], vec![a, b], vec![b]]);
        let bars = bars(&bands[1], BANDS_Y, BAND_HEIGHT);
        let extents: Vec<_> = bars.iter().map(|bar| (value(bar, "y"), value(bar, "height"))).collect();
        let place = |y: u32, height: u32| (y.to_string(), height.to_string());
        assert_eq!(extents, [place(BANDS_Y, 5), place(BANDS_Y + 5, 5)]);
    }

    #[test]
    fn a_leader_from_the_beginning_leaves_no_empty_band() {
        let bands = bands(&[leads(0, 0, 1)], Time::from_ms(5_000), Time::from_ms(10_000));
        assert_eq!(bands, [Band { from: 0.0, to: 50.0, leaders: vec![(ServerId::new(0), 1)] }]);
    }

    #[test]
    fn each_kind_of_mark_has_a_distinct_icon() {
        let kinds = [MarkKind::Crash, MarkKind::Commits, MarkKind::Answers, MarkKind::Breaks];
        let marks: Vec<Mark> =
            kinds.into_iter().map(|kind| mark(1_000, kind)).chain([leads(1_000, 0, 1)]).collect();
        let icons: Vec<Shape> = marks.iter().filter_map(|mark| icon(mark, Time::from_ms(10_000))).collect();
        let mut forms: Vec<String> = icons.iter().map(|shape| format!("{:?}", shape.content)).collect();
        forms.sort();
        forms.dedup();
        assert_eq!(forms.len(), 5);
        assert!(icons.iter().all(|shape| shape.attributes.contains(&("x", "10%".to_string()))));
    }

    #[test]
    fn of_icons_that_would_cover_each_other_the_most_important_stays() {
        let marks = [
            mark(900, MarkKind::Commits),
            mark(1_000, MarkKind::Crash),
            leads(1_100, 1, 2),
            leads(3_000, 2, 3),
        ];
        assert_eq!(spaced(&marks, Time::from_ms(10_000)), [&marks[1], &marks[3]]);
    }

    #[test]
    fn a_run_without_an_end_is_a_bare_rail() {
        assert_eq!(draw(&SliderTrack::default(), Time::ZERO, Time::from_ms(30_000)), [rail()]);
    }

    #[test]
    fn discarded_future_starts_at_the_branch_with_its_leaders() {
        let branch = Branch {
            from: Time::from_ms(5_000),
            end: Time::from_ms(9_000),
            marks: vec![ends(7_000, 0), leads(7_000, 1, 2)],
        };
        let run = [leads(2_000, 0, 1), leads(5_500, 2, 2)];
        let group = replaced(&run, &branch, Time::from_ms(10_000));
        let Content::Shapes(bars) = &group.content else { panic!("a group holds shapes") };
        let extents: Vec<String> =
            bars.iter().map(|bar| format!("{} {}", value(bar, "x"), value(bar, "width"))).collect();
        assert_eq!(extents, ["50% 20%", "70% 20%", "50% 0%"]);
    }

    #[test]
    fn a_slider_is_a_little_longer_than_the_run() {
        for (end_ms, seconds) in [(0, 10), (9_000, 10), (10_000, 11), (60_000, 66)] {
            assert_eq!(length(Time::from_ms(end_ms)), Time::from_ms(seconds * 1_000), "{end_ms}");
        }
        for end_ms in (0..8_000_000).step_by(77_777) {
            assert!(length(Time::from_ms(end_ms)) >= Time::from_ms(end_ms));
        }
    }
}
