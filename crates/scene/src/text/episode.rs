//! Puts an episode into words. The page and the static HTML both draw an [`EpisodeView`].

use model::frame::{Answer, Chip, Episode, EpisodeLine, Fact, Frame, Question, Suggestion, Takeaway};
use model::ids::ServerId;
use model::words::{Arg, Args, Words, plain, word};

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

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LineView {
    pub event_number: u64,
    /// Pieces of text. A server's letter comes with the CSS classes of its chip.
    pub parts: Vec<(String, Option<String>)>,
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
    let chip_of = |text: &str| line.chips.iter().find(|chip| chip.server.to_string() == text);
    let (key, mut values) = template(&line.fact);
    for value in values.values_mut() {
        if let Arg::Plain(text) = value
            && chip_of(text).is_some()
        {
            *text = format!("{CHIP_MARK}{text}{CHIP_MARK}");
        }
    }
    let mut text = words.fill(&key, &values);
    if matches!(line.fact, Fact::Event(_)) {
        text = words.fill("headline.event", &args([("line", plain(text))]));
    }
    let class = |chip: &Chip| format!("server-chip {} {}", chip.role.name(), term_class(chip.term));
    let parts = text.split(CHIP_MARK).filter(|part| !part.is_empty());
    let parts = parts.map(|part| (part.to_string(), chip_of(part).map(class))).collect();
    LineView { event_number: line.event_number, parts }
}

/// The text key of a fact, and its arguments.
fn template(fact: &Fact) -> (String, Args) {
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
        _ => fact.into(),
    };
    let values = match *fact {
        Fact::Event(ref line) => return (line.text.clone(), line.args.clone()),
        Fact::Orders { number } | Fact::Resends { number } => args([("number", plain(number))]),
        Fact::Detour { down, leader } => args([letter(down), ("leader", plain(leader))]),
        Fact::Commits { have, of, .. } => args([("have", plain(have)), ("of", plain(of))]),
        Fact::FindsInCache { server, number } => args([letter(server), ("number", plain(number))]),
        Fact::Copies { leader: server, .. }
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
        (Takeaway::StaysOpen { running, of }, _) => {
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
