//! How a presenter's clicker moves through a run.

use model::frame::Stride;
use model::stable_hash::stable_hash;
use model::wire::{PRESSES_MAX, Start};
use model::words::Words;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Presses {
    /// The press after these turns the slide.
    pub count: u16,
    pub stride: Stride,
    /// The step that each press shows, counted from 1. Any further press shows the next step.
    pub stops: Vec<u16>,
    /// The name of a prepared slide, which has its title and its point in the translations.
    pub topic: Option<String>,
    /// Whether the run and the stops are those for which the topic's other words were written. No URL says so: it
    /// follows from the [fingerprint](Presses::fingerprint).
    pub has_remarks: bool,
    /// A lecturer's own words for the first picture and for the last press. Either may be empty.
    pub title: String,
    pub point: String,
}

impl Presses {
    /// The names of all URL parameters that describe presses.
    pub(crate) const PARAMETERS: [&str; 7] =
        ["steps", "presses", "stride", "topic", "stops", "title", "point"];

    pub fn new(count: u16, stride: Stride) -> Presses {
        Presses {
            count,
            stride,
            stops: Vec::new(),
            topic: None,
            has_remarks: false,
            title: String::new(),
            point: String::new(),
        }
    }

    pub fn parse_count(value: &str) -> Option<u16> {
        value.parse().ok().filter(|count| (1..=PRESSES_MAX).contains(count))
    }

    /// Reads rising numbers that are joined by hyphens.
    pub fn parse_stops(value: &str) -> Option<Vec<u16>> {
        let stops: Vec<u16> = value.split_terminator('-').map(Presses::parse_count).collect::<Option<_>>()?;
        stops.is_sorted_by(|one, next| one < next).then_some(stops)
    }

    /// The lecturer's title, or else that of the topic.
    pub fn name<'a>(&'a self, words: &'a Words) -> Option<&'a str> {
        if !self.title.is_empty() {
            return Some(&self.title);
        }
        words.get(&format!("topic.{}.title", self.topic.as_ref()?))
    }

    /// The topic, if its remarks are true of this slide.
    pub fn remarked_topic(&self) -> Option<&str> {
        if self.has_remarks { self.topic.as_deref() } else { None }
    }

    /// A hash of everything that decides what each press shows. Unlike a share string, it lacks the engine.
    pub fn fingerprint(&self, run: &Start) -> u64 {
        // The order in which a script names its settings makes no difference.
        let rules = run.rules.iter().map(stable_hash);
        let settings = rules.chain(run.options.iter().map(stable_hash)).fold(0, u64::wrapping_add);
        let set_up = (run.lesson, run.part, run.seed, run.servers, settings);
        stable_hash(&(set_up, &run.commands, run.at, self.count, self.stride.into_str(), &self.stops))
    }

    pub fn stops_text(&self) -> String {
        self.stops.iter().map(u16::to_string).collect::<Vec<_>>().join("-")
    }

    pub(crate) fn shows_point(&self, press: u16) -> bool {
        press == self.count && (self.topic.is_some() || !self.point.is_empty())
    }

    /// The number of steps from the first picture to this press. The point stays at the last step.
    pub fn step(&self, press: u16) -> u16 {
        let moves = press - u16::from(self.shows_point(press));
        let listed = &self.stops[..self.stops.len().min(moves.into())];
        listed.last().unwrap_or(&0) + moves - listed.len() as u16
    }

    /// The step of each press, from the first press on.
    pub fn shown(&self) -> Vec<u16> {
        (1..=self.count).map(|press| self.step(press)).collect()
    }

    /// The values are not yet encoded for a URL.
    pub fn parameters(&self) -> Vec<(&'static str, String)> {
        if self.stride == Stride::Line {
            return vec![("steps", self.count.to_string())];
        }
        let all = [
            ("presses", self.count.to_string()),
            ("stride", self.stride.into_str().to_string()),
            ("topic", self.topic.clone().unwrap_or_default()),
            ("stops", self.stops_text()),
            ("title", self.title.clone()),
            ("point", self.point.clone()),
        ];
        all.into_iter().filter(|(_, value)| !value.is_empty()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn presses_follow_the_stops_and_rest_at_the_point() {
        let steps = |presses: &Presses| (0..=4).map(|press| presses.step(press)).collect::<Vec<_>>();
        let plain = Presses::new(4, Stride::Raft);
        assert_eq!(steps(&plain), [0, 1, 2, 3, 4]);
        assert_eq!(steps(&Presses { stops: vec![2, 7], point: "So.".into(), ..plain }), [0, 2, 7, 8, 8]);
    }
}
