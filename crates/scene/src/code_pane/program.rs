//! A pattern's program in the pane. Missing lines are a dashed gap, the pattern's lines are green, and the line that has
//! just decided is a band of ink with the values that the server used.

use model::frame::{Chip, Code, CodeValue, Frame, LineKind};
use model::lesson::LessonId;
use model::words::{Words, plain};

use super::rows;
use crate::cluster::ServerShape;
use crate::graphics::geometry::Point;
use crate::text::labels::{args, server_list};

/// In characters.
const SERIES_LENGTH_MAX: usize = 22;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program {
    lesson: LessonId,
    pub(super) code: Code,
    /// The servers that have run the lit line, as they are now.
    pub(super) chips: Vec<Chip>,
}

impl Program {
    pub(super) fn of(frame: &Frame) -> Option<Program> {
        let code = frame.code.clone()?;
        let servers = code.servers.iter().filter_map(|id| frame.server(*id));
        let chip = |server| {
            let ServerShape { id, role, term, is_lone, .. } =
                ServerShape::plain(frame, server, Point::default(), 1.0);
            Chip { server: id, role, term: if is_lone { 1 } else { term } }
        };
        let chips = servers.map(chip).collect();
        Some(Program { lesson: frame.lesson?, code, chips })
    }

    pub(super) fn of_summary(frame: &Frame) -> Option<Program> {
        Some(Program {
            lesson: frame.lesson?,
            code: frame.summary.as_ref()?.code.clone()?,
            chips: Vec::new(),
        })
    }

    /// Says which servers the program is for.
    pub(super) fn header<'a>(&self, words: &'a Words) -> &'a str {
        words.text(&format!("{}.game.runs-on", self.lesson))
    }

    /// The pane in words: its header, its rows, and what has run.
    pub(super) fn describe(&self, words: &Words) -> Vec<String> {
        let mut all = vec![format!("{}:", self.header(words))];
        for lines in rows::of(&self.code) {
            let line = &self.code.lines[lines.start];
            all.push(match line.kind {
                LineKind::Missing => format!("({})", missing(lines.len(), words)),
                LineKind::Added => format!("+ {}", line.text),
                LineKind::Wrong => format!("✕ {}", line.text),
                LineKind::Plain | LineKind::Unreached => format!("  {}", line.text),
            });
        }
        all.extend(self.describe_decision(words));
        all
    }

    /// How many lines are missing, and what has run.
    pub(super) fn describe_briefly(&self, words: &Words) -> Vec<String> {
        let count = self.code.lines.iter().filter(|line| line.kind == LineKind::Missing).count();
        (count > 0).then(|| missing(count, words)).into_iter().chain(self.describe_decision(words)).collect()
    }

    /// The lit line with its servers and values.
    fn describe_decision(&self, words: &Words) -> Option<String> {
        let ran = self.code.ran.as_ref()?;
        let servers = server_list(&self.code.servers, |id| id.to_string(), words);
        let line = self.code.lines[ran.lines.start].text.trim();
        let sentence = words.fill("code.ran", &args([("servers", plain(servers)), ("line", plain(line))]));

        let named = ran.values.iter().filter(|(_, value)| *value != CodeValue::Operator);
        let values = named.map(|(part, value)| format!("{part}: {}", text_of(part, value, words)));
        let values = Vec::from_iter(values.chain(ran.holds.map(|holds| holds.to_string())));
        Some(if values.is_empty() { sentence } else { format!("{sentence} ({})", values.join("; ")) })
    }
}

pub(super) fn missing(count: usize, words: &Words) -> String {
    words.fill("code.missing", &args([("count", plain(count))]))
}

pub(super) fn text_of(part: &str, value: &CodeValue, words: &Words) -> String {
    match value {
        CodeValue::Text(text) => text.clone(),
        CodeValue::Term(term) => words.fill("shop.term", &args([("term", plain(term))])),
        CodeValue::Order(client, number) => format!("{} #{number}", words.customer(*client)),
        CodeValue::Answer(answer) => words.text(&format!("say.answer-{}", answer.name())).to_string(),
        CodeValue::Phrase(name, args) => words.fill(&format!("code.{name}"), args),
        CodeValue::Series(all) => series(&Vec::from_iter(all.iter().map(|(_, it)| text_of(part, it, words)))),
        CodeValue::Operator => part.to_string(),
    }
}

/// Counts values that repeat, and leaves out the first ones of a long series.
fn series(texts: &[String]) -> String {
    let mut parts = Vec::new();
    for same in texts.chunk_by(|one, next| one == next) {
        match same.len() {
            ..=2 => parts.extend_from_slice(same),
            count => parts.push(format!("{count} × {}", same[0])),
        }
    }
    let joined = |first: usize| format!("{}{}", if first > 0 { "… " } else { "" }, parts[first..].join(", "));
    let mut fitting = (0..parts.len()).map(joined).filter(|text| text.chars().count() <= SERIES_LENGTH_MAX);
    fitting.next().unwrap_or_else(|| parts.last().cloned().unwrap_or_default())
}
