//! Puts an episode into words. The page and the static HTML both draw an [`EpisodeView`].

use model::frame::{
    Answer, Chip, EPISODE_LINES_MAX, Episode, EpisodeLine, Fact, Frame, Line, Question, Stride, Suggestion,
    Takeaway,
};
use model::ids::ServerId;
use model::words::{Arg, Args, Words, plain, word};

use super::explanation::{Reason, Source, reason, source};
use super::headline::headline;
use super::labels::args;
use crate::graphics::shape::term_class;

/// Encloses a server's letter while a text is filled in. No translation contains it.
const CHIP_MARK: char = '\u{1}';

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EpisodeView {
    /// `None` at the arrival, which has the page's own heading.
    pub question: Option<String>,
    pub lines: Vec<LineView>,
    /// These three are empty until the question is settled.
    pub takeaway: String,
    pub hint: String,
    /// The name of the suggested button.
    pub suggests: &'static str,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LineView {
    pub event_number: u64,
    /// Pieces of text. A server's letter comes with the CSS classes of its chip.
    pub parts: Vec<(String, Option<String>)>,
    /// Only the current step of the Raft view has these two.
    pub reasons: Vec<Reason>,
    pub source: Option<Source>,
}

impl LineView {
    pub fn text(&self) -> String {
        self.parts.iter().map(|(text, _)| text.as_str()).collect()
    }
}

impl EpisodeView {
    pub fn of(frame: &Frame, words: &Words) -> Option<EpisodeView> {
        let episode = frame.episode.as_ref()?;
        let answer = frame.clients.first().and_then(|cheolsu| cheolsu.requests.first()?.answer);
        let hint = episode.suggestion.map(|suggestion| hint(episode, suggestion, answer));
        Some(EpisodeView {
            question: question(episode.question, words),
            lines: episode.lines.iter().map(|line| line_view(line, words)).collect(),
            takeaway: episode.takeaway.map(|it| takeaway(it, answer, words)).unwrap_or_default(),
            hint: hint
                .map(|name| words.text(&format!("episode.hint.{name}")).to_string())
                .unwrap_or_default(),
            suggests: episode.suggestion.map_or("", Into::into),
        })
    }

    /// Makes the current step the last line, if this stride stops there.
    pub fn with_step(mut self, frame: &Frame, stride: Stride, words: &Words) -> EpisodeView {
        let Some(step) = frame.step.as_ref().filter(|step| step.line.stride <= stride) else { return self };
        let (event_number, explanation) =
            (step.line.event_number, step.explanation.as_ref().filter(|_| stride == Stride::Raft));
        // A decision has its own words, which go with its reasons.
        self.lines.pop_if(|last| last.event_number == event_number && explanation.is_some());
        if self.lines.last().is_none_or(|last| last.event_number < event_number) {
            let chips: Vec<Chip> =
                frame.servers.iter().map(|it| Chip { server: it.id, role: it.role, term: it.term }).collect();
            let template = explanation
                .map_or_else(|| of_event(&step.line, words), |it| (it.decision.clone(), it.args.clone()));
            let told =
                headline(frame, words).filter(|_| explanation.is_none() && step.line.stride <= Stride::Story);
            if self.lines.len() == EPISODE_LINES_MAX {
                self.lines.remove(1);
            }
            self.lines.push(LineView {
                event_number,
                parts: told
                    .map_or_else(|| parts(template, &chips, words), |[sentence, _]| vec![(sentence, None)]),
                ..LineView::default()
            });
        }
        let last = self.lines.last_mut().filter(|last| last.event_number == event_number);
        if let Some((last, explanation)) = last.zip(explanation) {
            let grounds = explanation.grounds.iter().chain(&step.past_grounds);
            last.reasons = grounds.map(|ground| reason(ground, &explanation.args, words)).collect();
            last.source = explanation.section.as_ref().map(|section| source(section, words));
        }
        self
    }
}

fn question(question: Question, words: &Words) -> Option<String> {
    let values = match question {
        Question::Arrival => return None,
        Question::Return(server) => args([("server", plain(server))]),
        _ => Args::new(),
    };
    Some(words.fill(&format!("episode.question.{}", <&str>::from(question)), &values))
}

fn line_view(line: &EpisodeLine, words: &Words) -> LineView {
    let parts = parts(template(&line.fact, words), &line.chips, words);
    LineView { event_number: line.event_number, parts, ..LineView::default() }
}

fn parts((key, mut values): (String, Args), chips: &[Chip], words: &Words) -> Vec<(String, Option<String>)> {
    let chip_of = |text: &str| chips.iter().find(|chip| chip.server.to_string() == text);
    for value in values.values_mut() {
        if let Arg::Plain(text) = value
            && chip_of(text).is_some()
        {
            *text = marked(&text);
        }
    }
    let mut text = words.fill(&key, &values);
    // The lines of the event list have no full stop.
    if key.starts_with("event.") {
        text = words.fill("headline.event", &args([("line", plain(text))]));
    }
    let class = |chip: &Chip| format!("server-chip {} {}", chip.role.name(), term_class(chip.term));
    let parts = text.split(CHIP_MARK).filter(|part| !part.is_empty());
    parts.map(|part| (part.to_string(), chip_of(part).map(class))).collect()
}

fn marked(letter: impl std::fmt::Display) -> String {
    format!("{CHIP_MARK}{letter}{CHIP_MARK}")
}

/// The events that episodes often tell have shorter words than in the event list.
fn of_event(line: &Line, words: &Words) -> (String, Args) {
    let short = format!("episode.{}", line.text);
    (if words.get(&short).is_some() { short } else { line.text.clone() }, line.args.clone())
}

/// The text key of a fact, and its arguments.
fn template(fact: &Fact, words: &Words) -> (String, Args) {
    let letter = |server: ServerId| ("server", plain(server));
    let name = match *fact {
        Fact::Orders { number: 2.. } => "orders-another",
        Fact::Copies { reaches_all: false, .. } => "copies-to-some",
        Fact::Commits { is_safe: false, .. } => "commits-unsafely",
        Fact::Crashes { has_led: true, .. } => "leader-crashes",
        Fact::Campaigns { ref candidates, .. } if candidates.len() > 2 => "many-campaign",
        Fact::Campaigns { ref candidates, .. } if candidates.len() == 2 => "two-campaign",
        Fact::Campaigns { is_again: true, .. } => "campaigns-again",
        Fact::Campaigns { by_timer: true, .. } => "times-out",
        Fact::CutOff { ref servers } if servers.len() == 1 => "one-cut-off",
        _ => fact.into(),
    };
    let values = match *fact {
        Fact::Event(ref line) => return of_event(line, words),
        Fact::Orders { number } | Fact::Resends { number } => args([("number", plain(number))]),
        Fact::Detour { down, leader } => args([letter(down), ("leader", plain(leader))]),
        Fact::Commits { have, of, .. } => args([("have", plain(have)), ("of", plain(of))]),
        Fact::FindsInCache { server, number } => args([letter(server), ("number", plain(number))]),
        Fact::CommitsWith { leader, have, of } => {
            args([letter(leader), ("have", plain(have)), ("of", plain(of))])
        }
        Fact::Tells { server, client, answer } => {
            let name = plain(words.name(&client.owner().name()));
            args([letter(server), ("name", name), ("answer", word(format!("say.answer-{}", answer.name())))])
        }
        Fact::Served { count, of } => args([("count", plain(count)), ("of", plain(of))]),
        Fact::Deposed { server, term } => args([letter(server), ("term", plain(term))]),
        Fact::VotesTwice { server, candidate } | Fact::VotesForNewer { server, candidate } => {
            args([letter(server), ("candidate", plain(candidate))])
        }
        Fact::CrashTogether { ref servers } | Fact::CutOff { ref servers } => {
            let (last, others) = servers.split_last().expect("a group has a server");
            let others = others.iter().map(marked).collect::<Vec<_>>().join(", ");
            args([("others", plain(others)), letter(*last)])
        }
        Fact::CannotCopy { leader: server }
        | Fact::PostponesChange { leader: server }
        | Fact::WinsWithoutSale { leader: server }
        | Fact::Copies { leader: server, .. }
        | Fact::Crashes { server, .. }
        | Fact::Restarts { server }
        | Fact::PreVote { server } => args([letter(server)]),
        Fact::Campaigns { ref candidates, .. } => {
            let named = ["server", "other"].into_iter().zip(candidates.iter().map(plain));
            named
                .chain([("count", plain(candidates.len()))])
                .map(|(name, it)| (name.to_string(), it))
                .collect()
        }
        Fact::Wins { leader, votes, of, term } => {
            args([letter(leader), ("votes", plain(votes)), ("of", plain(of)), ("term", plain(term))])
        }
        Fact::LosesReply | Fact::ChargesAgain => Args::new(),
    };
    (format!("episode.line.{name}"), values)
}

/// `answer` is the one to Cheolsu's newest request.
fn takeaway(takeaway: Takeaway, answer: Option<Answer>, words: &Words) -> String {
    let (name, values): (&str, Args) = match (takeaway, answer) {
        (Takeaway::Stuck(why), _) => (why.into(), Args::new()),
        (Takeaway::StaysOpen { running, of } | Takeaway::SideCarriesOn { side: running, of }, _) => {
            (takeaway.into(), args([("running", plain(running)), ("of", plain(of))]))
        }
        (Takeaway::Refused, Some(answer)) => {
            (takeaway.into(), args([("answer", word(format!("say.answer-{}", answer.name())))]))
        }
        _ => (takeaway.into(), Args::new()),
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
