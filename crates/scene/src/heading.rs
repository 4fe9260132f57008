//! Chooses the one sentence that stands above or below the picture in lessons, in
//! the Raft view and in frames.

use model::frame::{EventKind, Fact, Frame, Stride};
use model::lesson::LessonId;
use model::time::Time;
use model::words::Words;

use crate::lesson_prompt;
use crate::story_view::lesson_pictures::bet::bet_headline;
use crate::text::Wording;
use crate::text::episode::{EpisodeView, LineView};
use crate::text::explanation::rule_line;
use crate::text::headline::headline;
use crate::text::log_marks;

/// What the page knows beyond the frame.
#[derive(Clone, Debug, Default)]
pub struct Context {
    pub lesson: Option<LessonId>,
    /// Present while a question slide plays a prepared run.
    pub replay: Option<Replay>,
    /// A lecture goes on with its next slide, and not with what the lesson would ask next.
    pub is_in_lecture: bool,
    /// The lecturer asks the lesson's question aloud.
    pub hides_question: bool,
    /// The queue length that the user has bet on in lesson 1.
    pub bet: Option<u32>,
    pub shows_raft: bool,
    /// The Raft view has room for a sentence about the marks in its logs.
    pub explains_logs: bool,
    /// The lines of the episode stand below the heading.
    pub shows_episode: bool,
    /// The presenter has acted on a slide.
    pub is_what_if: bool,
    /// The user steps by hand, or has paused.
    pub is_paused: bool,
    /// The page keeps its opening text until the first step from this time on.
    pub opened_at: Option<Time>,
    /// The opening text outside lessons.
    pub title: String,
}

#[derive(Clone, Debug)]
pub enum Replay {
    /// The answer to this question.
    Answer(String),
    Fix,
}

pub fn heading(frame: &Frame, context: &Context, words: &Words) -> Wording {
    let usual = of_what_if(frame, context, words)
        .or_else(|| of_game(frame, context, words))
        .or_else(|| of_challenge(frame, context, words))
        .or_else(|| of_step(frame, context, words))
        .unwrap_or_else(|| opening(frame, context, words));
    let [of_bet, below] = context.bet.map(|bet| bet_headline(bet, frame, words)).unwrap_or_default();
    Wording { sentence: of_bet.unwrap_or(usual.sentence), explanation: below.unwrap_or(usual.explanation) }
}

/// Whether the heading's explanation is a line of the episode. Above that list, it is only read aloud.
pub fn is_listed(frame: &Frame, words: &Words) -> bool {
    let has_lines = frame.episode.as_ref().is_some_and(|episode| !episode.lines.is_empty());
    has_lines && frame.goal.is_none() && lesson_prompt::prompt(frame, words).is_none()
}

/// Whether the heading only tells of heartbeats or of an idle server, which a screen reader need not announce.
pub fn is_routine(frame: &Frame) -> bool {
    frame.game.is_none() && matches!(frame.headline, Some((Fact::Heartbeats { .. } | Fact::Alone { .. }, _)))
}

/// Whether a question slide has played its prepared run to the end.
pub fn is_replay_over(frame: &Frame) -> bool {
    frame.at >= frame.end && frame.has_ended()
}

/// The lines of the action's episode, and then its result.
fn of_what_if(frame: &Frame, context: &Context, words: &Words) -> Option<Wording> {
    let episode = EpisodeView::of(frame, words).filter(|_| context.is_what_if)?;
    let sentence = match (&episode.question, episode.takeaway.is_empty()) {
        (Some(question), false) => format!("{question} {}", episode.takeaway),
        // An order that still waits keeps the question open, and its lines must not displace the election's result.
        _ => {
            let mut lines = frame.episode.iter().flat_map(|it| &it.lines);
            let win = lines.rfind(|line| line.kind == EventKind::Leads && frame.leader().is_some());
            let win = episode
                .lines
                .iter()
                .find(|line| win.is_some_and(|win| win.event_number == line.event_number));
            win.or(episode.lines.last())?.text()
        }
    };
    Some(Wording { sentence, explanation: words.text("slide.what-if").to_string() })
}

fn of_game(frame: &Frame, context: &Context, words: &Words) -> Option<Wording> {
    let game = frame.game.as_ref()?;
    let newest_line = || {
        let episode = EpisodeView::of(frame, words)?;
        let episode =
            if context.is_paused { episode.with_step(frame, Stride::StoryView, words) } else { episode };
        episode.lines.last().map(LineView::text)
    };
    // While a lesson plays, the newest line explains its question. The Raft view tells each step instead.
    let question = || {
        let question = lesson_prompt::question(frame, words).filter(|_| !context.shows_raft)?;
        Some(Wording { sentence: question, explanation: newest_line().unwrap_or_default() })
    };
    let prompt = || lesson_prompt::prompt(frame, words).or_else(question);
    match &context.replay {
        // While the answer plays, the user has no moves to make, so keep showing the question.
        Some(Replay::Answer(question)) if !is_replay_over(frame) => {
            Some(Wording { sentence: question.clone(), explanation: newest_line().unwrap_or_default() })
        }
        Some(Replay::Fix) if !is_replay_over(frame) => Some(Wording {
            sentence: words.text("slide.fix-plays").to_string(),
            explanation: newest_line().unwrap_or_default(),
        }),
        // An ending with moves left suggests what to try next. Omit that suggestion in the answer.
        Some(Replay::Answer(_)) if !game.moves.is_empty() => {
            prompt().map(|prompt| Wording::alone(prompt.sentence))
        }
        Some(_) if context.is_in_lecture => lesson_prompt::without_follow_up(frame, words).or_else(question),
        _ if context.hides_question && game.ending.is_none() => {
            Some(Wording::alone(words.text(&format!("{}.link", game.lesson))))
        }
        _ => prompt(),
    }
}

/// A challenge keeps its goal as the heading, and ends with what it teaches. The Raft view tells each step instead of
/// the goal.
fn of_challenge(frame: &Frame, context: &Context, words: &Words) -> Option<Wording> {
    let text = |part: &str| Some(words.text(&format!("{}.game.{part}", context.lesson?)).to_string());
    if let Some(goal) = frame.goal {
        return Some(Wording { sentence: lesson_prompt::solved(goal, words), explanation: text("learned")? });
    }
    if frame.tasks.is_empty() || context.shows_raft {
        return None;
    }
    let newest = of_step(frame, context, words)
        .map(|step| if context.shows_episode { step.explanation } else { step.sentence });
    Some(Wording {
        sentence: text("task")?,
        explanation: newest.unwrap_or_else(|| words.text("game.press-server").to_string()),
    })
}

fn of_step(frame: &Frame, context: &Context, words: &Words) -> Option<Wording> {
    if context.shows_episode && frame.game.is_none() {
        let episode = EpisodeView::of(frame, words)?;
        let newest = episode.lines.last()?.text();
        return Some(Wording {
            sentence: episode.question?,
            explanation: if episode.takeaway.is_empty() { newest } else { episode.takeaway },
        });
    }
    let has_begun = frame.headline.as_ref().is_some_and(|(_, at)| Some(*at) >= context.opened_at);
    let decision = context.shows_raft.then(|| rule_line(frame, words)).flatten();
    let mut wording = decision
        .map(|line| Wording::alone(line.decision))
        .or_else(|| headline(frame, words).filter(|_| has_begun))?;

    if context.explains_logs
        && let Some((fact, _)) = &frame.headline
        && let Some(marks) = log_marks::explain(fact, frame, words)
    {
        wording.explanation = format!("{} {marks}", wording.explanation).trim_start().to_string();
    }
    Some(wording)
}

fn opening(frame: &Frame, context: &Context, words: &Words) -> Wording {
    match context.lesson {
        Some(lesson) if frame.game.is_some() => Wording::alone(words.text(&format!("{lesson}.game.opening"))),
        // The final lesson and the incidents have no challenge, but old links can open them in free play.
        Some(lesson) => {
            let task = words.get(&format!("{lesson}.game.task"));
            Wording {
                sentence: task.unwrap_or_else(|| words.text(&format!("{lesson}.link"))).to_string(),
                explanation: words.text("game.press-server").to_string(),
            }
        }
        None => Wording::alone(&context.title),
    }
}
