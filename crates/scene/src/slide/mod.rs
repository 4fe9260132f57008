//! A slide as one value, and its form in the parameter `deck`. `www/deck-item.js` reads that form too.

pub mod panels;
pub mod presses;
pub mod topics;

use std::fmt;

use model::frame::Stride;
use panels::Panels;
use presses::Presses;

/// A run to step through in the Raft view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slide {
    /// The run, at the first picture.
    pub share: String,
    pub presses: Presses,
    pub panels: Panels,
}

impl Slide {
    /// Reads `<presses>.<share string>.<stride>.<topic>.<panels>.<stops>.<title>.<point>`, which may end after any
    /// part from the second on.
    pub fn parse(value: &str) -> Option<Slide> {
        let mut parts = value.split('.');
        let (count, share) = (Presses::parse_count(parts.next()?)?, parse_share(parts.next()?)?);
        let stride = parts.next().map_or(Some(Stride::Line), parse_stride)?;
        let topic = parts.next().and_then(topics::parse);
        let panels = parts.next().map_or(Some(Panels::ALL), Panels::parse)?;
        let stops = Presses::parse_stops(parts.next().unwrap_or_default())?;
        let mut text = || unescape(parts.next().unwrap_or_default());
        Some(Slide {
            share,
            panels,
            presses: Presses { stops, topic, title: text(), point: text(), ..Presses::new(count, stride) },
        })
    }

    /// The URL parameters that determine a slide's run, words and picture.
    pub fn parameter_names() -> Vec<&'static str> {
        [&["s", "view", "panels"][..], &Presses::PARAMETERS].concat()
    }

    /// The parameters of an embedded sandbox that shows the slide, apart from the run.
    pub fn parameters(&self) -> Vec<(&'static str, String)> {
        let view = [("present", "1"), ("view", "raft"), ("panels", &self.panels.to_string())];
        [view.map(|(name, value)| (name, value.to_string())).into(), self.presses.parameters()].concat()
    }
}

impl fmt::Display for Slide {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let Slide { share, presses: presses @ Presses { count, stride, topic, title, point, .. }, panels } =
            self;
        let (title, point) = (escape(title), escape(point));
        let (stride, topic, stops) =
            (stride.into_str(), topic.as_deref().unwrap_or_default(), presses.stops_text());
        f.write_str(
            format!("{count}.{share}.{stride}.{topic}.{panels}.{stops}.{title}.{point}")
                .trim_end_matches('.'),
        )
    }
}

/// Writes a lecturer's text as a part of an item, without the separators of parts and of items.
pub(crate) fn escape(text: &str) -> String {
    text.replace('~', "~0").replace('.', "~1").replace(',', "~2")
}

pub(crate) fn unescape(part: &str) -> String {
    part.replace("~1", ".").replace("~2", ",").replace("~0", "~")
}

/// Reads the name of a topic or a frame.
pub fn parse_name(value: &str) -> Option<String> {
    let good = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
    ((1..=32).contains(&value.len()) && value.bytes().all(good)).then(|| value.to_string())
}

/// Reads the share string of an item. Only the simulation can tell whether it is whole.
pub(crate) fn parse_share(value: &str) -> Option<String> {
    if value.is_empty() { None } else { Some(value.to_string()) }
}

pub fn parse_stride(value: &str) -> Option<Stride> {
    [Stride::Term, Stride::StoryView, Stride::Raft].into_iter().find(|stride| stride.into_str() == value)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A new field does not compile until it is set here.
    #[test]
    fn the_list_of_parameters_is_complete() {
        let (topic, title, point) = (Some("a".into()), "b".into(), "c".into());
        let presses = Presses {
            count: 3,
            stride: Stride::Raft,
            stops: vec![2],
            topic,
            has_remarks: false,
            title,
            point,
        };
        let names = [Presses::new(1, Stride::Line).parameters(), presses.parameters()].concat();
        assert_eq!(Vec::from_iter(names.iter().map(|(name, _)| *name)), Presses::PARAMETERS);
        let slide = Slide { share: "v4AB".into(), presses, panels: Panels::ALL };
        assert_eq!(Slide::parse(&slide.to_string()), Some(slide));
    }

    #[test]
    fn a_renamed_topic_gives_its_current_name() {
        let slide = Slide::parse("3.v4AB.raft.figure-8-d").unwrap();
        assert_eq!(slide.presses.topic.as_deref(), Some("old-term-entry"));
    }

    #[test]
    fn a_lecturers_words_may_contain_the_separators() {
        let (title, point) = ("§5.4, ~1 <b>".to_string(), "끝.".to_string());
        let presses = Presses { stops: vec![2, 5], title, point, ..Presses::new(3, Stride::Raft) };
        let slide = Slide { share: "v4AB".into(), presses, panels: Panels::ALL };
        assert!(!slide.to_string().contains(','));
        assert_eq!(Slide::parse(&slide.to_string()), Some(slide));
    }
}
