//! Chooses what the page shows of an episode: its lines, its heading, and the notes below the answer.

use model::frame::{Frame, Stride, Suggestion, Takeaway};
use model::words::Words;
use scene::sandbox::experiments::{self, Experiment};
use scene::text::description::Detail;
use scene::text::episode::EpisodeView;

use crate::host::url_params::Page;
use crate::{ChosenLine, Situation};

/// The page's main heading, and the small line above it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Title {
    pub slogan: Option<Slogan>,
    pub heading: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slogan {
    pub text: String,
    pub links_to_article: bool,
}

/// Only the Raft view shows the indexes of entries.
pub fn detail(situation: Situation) -> Detail {
    if situation.shows_raft { Detail::Entries } else { Detail::Orders }
}

/// The episode, with the current step wherever the page lists it. It is empty if the run has none.
pub fn shown(frame: &Frame, situation: Situation, words: &Words) -> EpisodeView {
    let Some(mut episode) = EpisodeView::in_detail(frame, detail(situation), words) else {
        return EpisodeView::default();
    };
    if let Some((page, told)) = situation.experiment.zip(frame.episode.as_ref()) {
        episode = episode.watching(told, experiments::watched(page.number, page.step));
    }

    if situation.shows_raft && situation.is_playing {
        return episode.with_passing_step(frame, words);
    }
    if situation.shows_raft {
        return episode.with_step(frame, Stride::Raft, words);
    }

    let is_prompted = frame.game.as_ref().is_some_and(|game| game.waits || game.ending.is_some());
    if situation.is_playing || is_prompted || situation.page == Page::Home {
        return episode;
    }
    episode.with_step(frame, Stride::StoryView, words)
}

/// While a line is chosen, the run is back at its moment, but the whole episode stays.
pub fn shown_at_line(chosen: ChosenLine, frame: &Frame, situation: Situation, words: &Words) -> EpisodeView {
    if situation.shows_raft {
        chosen.episode.with_reasons(frame, words)
    } else {
        chosen.episode.without_reasons()
    }
}

/// The page's own heading makes room for a question.
pub fn title(episode: &EpisodeView, situation: Situation, words: &Words) -> Title {
    let own = own_heading(situation, words);
    let Some(question) = heading_question(episode, situation, words) else {
        return Title { slogan: None, heading: own };
    };
    let slogan = match episode.recall.clone() {
        Some(text) => Slogan { text, links_to_article: false },
        None => Slogan { text: own, links_to_article: situation.is_full(Page::Home) },
    };
    Title { slogan: Some(slogan), heading: question }
}

fn own_heading(situation: Situation, words: &Words) -> String {
    words.text(if situation.is_full(Page::Sandbox) { "what-if.heading" } else { "home.heading" }).to_string()
}

/// The question of an experiment, or else that of the episode, or else the sandbox's invitation.
fn heading_question(episode: &EpisodeView, situation: Situation, words: &Words) -> Option<String> {
    if situation.shows_episode {
        if let Some(page) = situation.experiment
            && let Some(heading) = Experiment::read(page.number, words).map(|it| it.heading())
        {
            return Some(heading);
        }
        if episode.question.is_some() {
            return episode.question.clone();
        }
    }
    situation.is_full(Page::Sandbox).then(|| words.text("what-if.invitation").to_string())
}

/// In a challenge, the heading is the goal, and a narrow sandbox hides its heading. So there the question also stands
/// above its lines.
pub fn question_above_lines(episode: &EpisodeView, situation: Situation) -> String {
    if situation.page == Page::Home { String::new() } else { episode.question.clone().unwrap_or_default() }
}

/// Says what to do next. Lessons and experiments have words of their own for that.
pub fn hint(episode: &EpisodeView, situation: Situation, words: &Words) -> String {
    if situation.lesson.is_some() || situation.experiment.is_some() {
        return String::new();
    }
    if !situation.is_full(Page::Sandbox) {
        return episode.hint.clone();
    }
    if episode.question.is_none() {
        return words.text("queue.hint-press").to_string();
    }

    let hides_reasons = situation.shows_raft && situation.is_playing;
    if hides_reasons && !episode.is_full() {
        words.text("episode.hint.reasons").to_string()
    } else {
        String::new()
    }
}

/// An offer that takes the hint's place on the home page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offer {
    /// A link to the lesson in which the same retry is charged.
    WithoutCache,
    /// The rule with the word that can be changed. It explains the tally of a purchase.
    Rule,
}

/// The URL may have set wrong rules, under which both offers would be false.
pub fn offer(frame: &Frame, situation: Situation) -> Option<Offer> {
    let episode = frame.episode.as_ref()?;
    let takeaway = episode.takeaway?;
    let needs_hint = matches!(episode.suggestion, Some(Suggestion::BringBack | Suggestion::Retry));
    let has_bought_another = frame.clients.first().is_some_and(|client| client.requests.len() > 1);
    if !situation.is_full(Page::Home) || !situation.shows_episode || !frame.rules.are_correct() {
        None
    } else if takeaway == Takeaway::SavedReceipt {
        Some(Offer::WithoutCache)
    } else if has_bought_another && matches!(takeaway, Takeaway::Bought { .. }) {
        Some(Offer::Rule)
    } else if needs_hint || frame.score.requests_repeated == 0 {
        None
    } else {
        Some(Offer::WithoutCache)
    }
}

/// The note that an extension of Raft has decided the outcome. The sandbox can switch the extensions off.
pub fn extension(episode: &EpisodeView, situation: Situation, words: &Words) -> String {
    if episode.extension.is_empty() || !situation.is_full(Page::Sandbox) {
        return episode.extension.clone();
    }
    format!("{} {}", episode.extension, words.text("episode.extension.compare"))
}

/// The lines that a small window shows, as the value of `data-lines`. `is_settled` if the result is what matters now.
pub fn lines_to_keep(situation: Situation, is_settled: bool) -> &'static str {
    if situation.shows_timeline {
        "all"
    } else if is_settled && situation.experiment.is_none() {
        "result"
    } else {
        "kept"
    }
}
