//! Chooses the words of a story's screen. They are those of the page on which the run was watched.

use model::command::Command;
use model::frame::{Frame, LessonPart, Question};
use model::lesson::LessonId;
use model::story::{Path, Place, Screen, Story};
use model::words::{Words, plain};
use scene::lesson_prompt;
use scene::lesson_summary::{self, summary};
use scene::rulebook::note::{Tone, note};
use scene::story_slide::{self, Caption, Progress, Still, StoryPage};
use scene::story_view::draw_at_rest;
use scene::text::commands;
use scene::text::episode::{EpisodeView, LineView};
use scene::text::labels::args;

use crate::host::url_params::Page;
use crate::{Situation, lesson_buttons};

/// The words at rest. `summary_frames` are those of a lesson's last screen, and otherwise empty.
pub fn caption(
    story: &Story,
    place: &Place,
    frame: &Frame,
    summary_frames: &[Frame],
    words: &Words,
) -> Caption {
    let passing = caption_on_the_way(story, place, frame, words);
    if let Some(game) = frame.game.as_ref().filter(|_| !summary_frames.is_empty()) {
        let summary = summary(game.lesson, summary_frames, words);
        let progress = Progress::Parts(game.parts.clone(), LessonPart::Pattern);
        return Caption {
            headline: summary.name,
            sentence: summary.sentence,
            note: None,
            progress,
            ..passing
        };
    }
    let next = next_action(story, place, frame, words);
    let next =
        next.map(|action| words.fill("story.next", &args([("action", plain(action))]))).unwrap_or_default();
    match lesson_prompt::incident_opening(frame, words).or_else(|| lesson_prompt::prompt(frame, words)) {
        // It would ask for the button "Try again".
        Some(_) if frame.game.as_ref().is_some_and(|game| game.is_off_course) => Caption { next, ..passing },
        Some(prompt) => Caption { headline: prompt.sentence, sentence: prompt.explanation, next, ..passing },
        None => Caption { next, ..passing },
    }
}

/// The words while the run plays: the question, and the newest line or the answer.
pub fn caption_on_the_way(story: &Story, place: &Place, frame: &Frame, words: &Words) -> Caption {
    let episode = EpisodeView::of(frame, words).unwrap_or_default();
    let newest = episode.lines.last().map(LineView::text).unwrap_or_default();
    let is_arrival = frame.episode.as_ref().is_some_and(|it| it.question == Question::Arrival);
    let is_answer = frame.game.is_none() && !episode.takeaway.is_empty() && !is_arrival;
    let sentence = if is_answer {
        episode.takeaway
    } else if is_arrival {
        format!("{newest} {}", episode.takeaway).trim().to_string()
    } else {
        newest
    };
    let question = lesson_prompt::question(frame, words).or(episode.question);
    let (headline, sentence) = match lesson_prompt::incident_opening(frame, words) {
        Some(opening) => (opening.sentence, opening.explanation),
        None => (question.unwrap_or_else(|| words.text("story.opening").to_string()), sentence),
    };
    Caption {
        headline,
        sentence,
        is_answer,
        // A correct variant is no news to a class.
        note: note(frame, words).filter(|note| !matches!(note.tone, Tone::Variant | Tone::Paper)),
        number: number(frame, words).unwrap_or_default(),
        name: name(story, words),
        progress: match &frame.game {
            Some(game) if story.path == Path::Main => Progress::Parts(game.parts.clone(), game.current_part),
            _ => Progress::Screens(place.nth, place.last),
        },
        next: String::new(),
    }
}

fn number(frame: &Frame, words: &Words) -> Option<String> {
    let number = frame.lesson.filter(|lesson| lesson.is_pattern())?.number();
    let count = LessonId::ALL.iter().filter(|lesson| lesson.is_pattern()).count();
    Some(words.fill("story.number", &args([("number", plain(number)), ("of", plain(count))])))
}

/// The story's own title, or the name of its lesson, or of home's story, or else of any run.
pub fn name(story: &Story, words: &Words) -> String {
    match (story.start.lesson, &story.path) {
        _ if !story.title.is_empty() => story.title.clone(),
        (Some(lesson), _) => lesson_summary::name(lesson, words).to_string(),
        (None, Path::Main) => words.text("story.home").to_string(),
        (None, Path::Own(_)) => words.text("story.own").to_string(),
    }
}

/// The title of a card or a file. Runs outside a lesson share one name, so their last question tells them apart.
pub fn title(story: &Story, screens: &[Screen], words: &Words) -> String {
    match screens.last() {
        Some(last) if story.title.is_empty() && story.start.lesson.is_none() && story.path != Path::Main => {
            caption_on_the_way(story, &last.place, &last.frame, words).headline
        }
        _ => name(story, words),
    }
}

/// The label of the button that the next press stands for, or else what it does.
fn next_action(story: &Story, place: &Place, frame: &Frame, words: &Words) -> Option<String> {
    if place.nth == place.last {
        return None;
    }
    if let Some(game) = frame.game.as_ref().filter(|_| story.path == Path::Main) {
        let situation = Situation { is_playing: false, ..Situation::plain(Page::Lesson(game.lesson)) };
        return lesson_buttons::buttons(frame, situation, 0, words).main.map(|button| button.label);
    }
    match place.next.first()?.command {
        Command::CrashLeader => Some(words.text("button.crash-leader").to_string()),
        Command::Retry { .. } => Some(words.text("button.retry").to_string()),
        _ => commands::told(&place.next, words).into_iter().next().map(|(_, sentence)| sentence),
    }
}

/// The speaker's notes: the words, the lines that the slide leaves out, and the next action. A lesson begins with its
/// problem, and ends with its solution.
pub fn notes(caption: &Caption, screen: &Screen, words: &Words) -> Vec<String> {
    let Screen { place, frame, summary } = screen;
    let mut notes = vec![caption.headline.clone(), caption.sentence.clone()];
    if summary.is_empty() {
        let lines = EpisodeView::of(frame, words).unwrap_or_default().lines;
        notes.extend(lines.iter().map(|line| format!("· {}", line.text())));
    }
    let of_lesson = |part: &str| Some(words.get(&format!("{}.{part}", frame.lesson?))?.to_string());
    if place.nth == 0 {
        notes.extend(of_lesson("why"));
    } else if !summary.is_empty() {
        notes.extend(of_lesson("how"));
    }
    notes.push(caption.next.clone());
    notes.retain(|it| !it.is_empty());
    notes
}

/// The screen as one picture, which needs the page's style sheet.
pub fn still(story: &Story, page: StoryPage, screen: &Screen, words: &Words) -> StillScreen {
    let Screen { place, frame, summary: frames } = screen;
    let caption = caption(story, place, frame, frames, words);
    let scene = draw_at_rest(frame, &page.layout(frame));
    let figures = frame.lesson.map(|lesson| summary(lesson, frames, words).figures).unwrap_or_default();
    let picture =
        if frames.is_empty() { Still::Run(frame, &scene) } else { Still::Summary(frames, &figures) };
    StillScreen {
        svg: story_slide::still(&picture, &caption, words),
        description: picture.description(words),
        caption,
    }
}

pub struct StillScreen {
    pub svg: String,
    /// The picture without its caption, in words.
    pub description: String,
    pub caption: Caption,
}
