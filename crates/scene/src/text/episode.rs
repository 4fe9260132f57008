//! Puts an episode into words. The page and the static HTML both draw an [`EpisodeView`].

use model::frame::{
    Answer, Chip, Episode, EpisodeLine, EventKind, Extension, Fact, Frame, Question, Step, Stride, Stuck,
    Suggestion, Takeaway,
};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::time::Time;
use model::words::{Args, Words, plain, word};

use super::explanation::{Reason, Source, reason, source};
use super::fact::{with_letters, wording};
use super::labels::{args, server_list};
use crate::graphics::shape::term_class;

/// Encloses a server's letter while a text is filled in. No translation contains it.
const CHIP_MARK: char = '\u{1}';

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EpisodeView {
    /// `None` at the arrival, which has the page's own heading.
    pub question: Option<String>,
    /// A sentence that recalls the purchase, in case the user pressed a button before seeing it.
    pub recall: Option<String>,
    pub lines: Vec<LineView>,
    /// Why the server of the current step has decided so. Only the Raft view has these two.
    pub reasons: Vec<Reason>,
    pub source: Option<Source>,
    /// Says so if an extension of Raft has decided the outcome.
    pub extension: String,
    /// These three are empty until the question is settled.
    pub takeaway: String,
    pub hint: String,
    /// The name of the suggested button.
    pub suggests: &'static str,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LineView {
    pub event_number: u64,
    pub at: Time,
    /// Pieces of text. A server's letter comes with the CSS classes of its chip.
    pub parts: Vec<(String, Option<String>)>,
}

impl LineView {
    /// A fact about this frame as a line.
    pub(super) fn of_fact(fact: &Fact, frame: &Frame, words: &Words) -> LineView {
        LineView {
            event_number: 0,
            at: frame.at,
            parts: parts(&wording(fact, marked, words).sentence, &chips(frame)),
        }
    }

    /// `headline` is the one that came with the step.
    fn of_step(
        step: &Step,
        headline: Option<&Fact>,
        frame: &Frame,
        stride: Stride,
        words: &Words,
    ) -> LineView {
        let text = match (&step.explanation, headline) {
            (Some(it), _) if stride == Stride::Raft => {
                words.fill(&it.decision, &with_letters(&it.args, marked))
            }
            (_, Some(fact)) if step.line.stride <= Stride::Story => wording(fact, marked, words).sentence,
            _ => wording(&Fact::Event(Box::new(step.line.clone())), marked, words).sentence,
        };
        LineView {
            event_number: step.line.event_number,
            at: step.line.at,
            parts: parts(&text, &chips(frame)),
        }
    }

    /// The steps of this stride that the run has just passed without resting.
    pub(super) fn of_passed_steps(frame: &Frame, stride: Stride, words: &Words) -> Vec<LineView> {
        let passed = frame.passed_steps.iter().filter(|it| it.step.line.stride <= stride);
        passed.map(|it| LineView::of_step(&it.step, it.headline.as_ref(), frame, stride, words)).collect()
    }

    pub fn text(&self) -> String {
        self.parts.iter().map(|(text, _)| text.as_str()).collect()
    }
}

impl EpisodeView {
    pub fn of(frame: &Frame, words: &Words) -> Option<EpisodeView> {
        let episode = frame.episode.as_ref()?;
        let asked = frame.clients.iter().find(|client| episode.question == Question::Request(client.id));
        let answer = asked.or(frame.clients.first()).and_then(|client| client.requests.first()?.answer);
        let hint = episode.suggestion.map(|suggestion| hint(episode, suggestion, answer));
        Some(EpisodeView {
            question: question(episode.question, words),
            recall: episode.follows_lost_reply.then(|| words.text("episode.recall").to_string()),
            lines: episode.lines.iter().map(|line| line_view(line, words)).collect(),
            takeaway: episode
                .takeaway
                .map(|it| takeaway(it, episode.question, frame, answer, words))
                .unwrap_or_default(),
            hint: hint
                .map(|name| words.text(&format!("episode.hint.{name}")).to_string())
                .unwrap_or_default(),
            extension: extension_note(frame, words).unwrap_or_default(),
            suggests: episode.suggestion.map_or("", Into::into),
            ..EpisodeView::default()
        })
    }

    /// Makes the current step the last line, if this stride stops there, and adds the steps that were passed.
    pub fn with_step(mut self, frame: &Frame, stride: Stride, words: &Words) -> EpisodeView {
        // Until its first line, an incident's heading tells what has been prepared.
        let is_incident = frame.game.as_ref().is_some_and(|game| LessonId::INCIDENTS.contains(&game.lesson));
        if is_incident && stride == Stride::Story && self.lines.is_empty() {
            return self;
        }
        for line in LineView::of_passed_steps(frame, stride, words) {
            if let Err(nth) = self.lines.binary_search_by_key(&line.event_number, |it| it.event_number) {
                self.lines.insert(nth, line);
            }
        }
        let Some(step) = frame.step.as_ref().filter(|step| step.line.stride <= stride) else { return self };
        let event_number = step.line.event_number;
        // On the way to its resting place, the run may have added a line for the rest of the same step.
        if frame.outlook.is_none() && (1..=1_000).contains(&frame.at.since(step.line.at).us()) {
            self.lines.retain(|line| line.event_number <= event_number);
        }
        // A decision has its own words, which go with its reasons.
        self.lines.pop_if(|last| {
            last.event_number == event_number && stride == Stride::Raft && step.explanation.is_some()
        });
        if self.lines.last().is_none_or(|last| last.event_number < event_number) {
            let headline = frame.headline.as_ref().map(|(fact, _)| fact);
            self.lines.push(LineView::of_step(step, headline, frame, stride, words));
        }
        let is_last = self.lines.last().is_some_and(|last| last.event_number == event_number);
        if stride == Stride::Raft && is_last { self.with_reasons(frame, words) } else { self }
    }

    /// Takes the reasons of the frame's step.
    pub fn with_reasons(self, frame: &Frame, words: &Words) -> EpisodeView {
        let explained = frame.step.as_ref().zip(frame.explanation());
        let reasons = explained.into_iter().flat_map(|(step, it)| {
            it.grounds.iter().chain(&step.past_grounds).map(|ground| reason(ground, &it.args, words))
        });
        let source = frame.explanation().and_then(|it| Some(source(it.section.as_ref()?, words)));
        EpisodeView { reasons: reasons.collect(), source, ..self }
    }
}

pub fn extension_note(frame: &Frame, words: &Words) -> Option<String> {
    let (extension, server): (Extension, _) = frame.episode.as_ref()?.decided_by?;
    Some(
        words.fill(
            &format!("episode.extension.{}", <&str>::from(extension)),
            &args([("server", plain(server))]),
        ),
    )
}

fn question(question: Question, words: &Words) -> Option<String> {
    let values = match question {
        Question::Arrival | Question::Given => return None,
        Question::Request(client) | Question::Read(client) | Question::Notices(client) => {
            args([("name", plain(words.name(&client.owner().name())))])
        }
        Question::Return(server)
        | Question::Campaign(server)
        | Question::Transfer(server)
        | Question::LeaderStays(server) => args([("server", plain(server))]),
        _ => Args::new(),
    };
    Some(words.fill(&format!("episode.question.{}", <&str>::from(question)), &values))
}

fn line_view(line: &EpisodeLine, words: &Words) -> LineView {
    let parts = parts(&wording(&line.fact, marked, words).sentence, &line.chips);
    LineView { event_number: line.event_number, at: line.at, parts }
}

fn chips(frame: &Frame) -> Vec<Chip> {
    frame.servers.iter().map(|it| Chip { server: it.id, role: it.role, term: it.term }).collect()
}

fn parts(text: &str, chips: &[Chip]) -> Vec<(String, Option<String>)> {
    let chip_of = |text: &str| chips.iter().find(|chip| chip.server.to_string() == text);
    let class = |chip: &Chip| format!("server-chip {} {}", chip.role.name(), term_class(chip.term));
    let parts = text.split(CHIP_MARK).filter(|part| !part.is_empty());
    parts.map(|part| (part.to_string(), chip_of(part).map(class))).collect()
}

fn marked(letter: ServerId) -> String {
    format!("{CHIP_MARK}{letter}{CHIP_MARK}")
}

/// `answer` is the one to the newest request of the question's client.
fn takeaway(
    takeaway: Takeaway,
    question: Question,
    frame: &Frame,
    answer: Option<Answer>,
    words: &Words,
) -> String {
    let name = match takeaway {
        Takeaway::Stuck(Stuck::FewRunning { running: 0, .. }) if question == Question::Takeover => {
            "nobody-left"
        }
        Takeaway::Stuck(Stuck::FewRunning { running, of })
            if question == Question::Takeover && 2 * running <= of =>
        {
            "nobody"
        }
        Takeaway::Stuck(why) => why.into(),
        Takeaway::SideCarriesOn { rival: Some(_), .. } => "two-leaders",
        Takeaway::Agree
            if frame.episode.iter().flat_map(|it| &it.lines).any(|it| it.kind == EventKind::Duplicate) =>
        {
            "stored-once"
        }
        _ => takeaway.into(),
    };
    let values = match takeaway {
        Takeaway::SideCarriesOn { side, of, rival: Some(rival) } => {
            args([("count", plain(side)), ("of", plain(of)), ("server", plain(rival))])
        }
        Takeaway::Stuck(Stuck::FewRunning { running: count, of })
        | Takeaway::StaysOpen { running: count, of }
        | Takeaway::SideCarriesOn { side: count, of, .. }
        | Takeaway::SomeAgree { count, of }
        | Takeaway::Stays { heard: count, of } => args([("count", plain(count)), ("of", plain(of))]),
        Takeaway::Served { count, of } => args([("count", plain(count)), ("of", plain(of))]),
        Takeaway::Won { term } => args([("term", plain(term))]),
        Takeaway::OtherLeads { leader, term } => args([("server", plain(leader)), ("term", plain(term))]),
        Takeaway::Members => {
            let members: Vec<ServerId> =
                frame.servers.iter().filter(|it| it.has_vote).map(|it| it.id).collect();
            args([("servers", plain(server_list(&members, |id| id.to_string(), words)))])
        }
        Takeaway::Refused if let Some(answer) = answer => {
            args([("answer", word(format!("say.answer-{}", answer.name())))])
        }
        _ => Args::new(),
    };
    words.fill(&format!("episode.takeaway.{name}"), &values)
}

fn hint(episode: &Episode, suggestion: Suggestion, answer: Option<Answer>) -> &'static str {
    match suggestion {
        Suggestion::Crash if episode.takeaway == Some(Takeaway::Unsure) => "crash-or-retry",
        Suggestion::Retry if answer == Some(Answer::Unknown) => "no-receipt",
        _ => suggestion.into(),
    }
}
