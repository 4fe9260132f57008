//! Chooses the words of a story's screen. They are those of the page on which the run was watched.

use model::command::Command;
use model::frame::{Act, Finale, Frame, MainButton, Question};
use model::story::{Path, Place, Screen, Story};
use model::words::{Args, Words, plain};
use scene::code_pane::Pane;
use scene::lesson_prompt;
use scene::lesson_summary::{self, Summary};
use scene::rulebook::note::{Tone, note};
use scene::story_slide::{self, Caption, Still, StoryPage};
use scene::story_view::draw_at_rest;
use scene::text::commands;
use scene::text::episode::{EpisodeView, LineView, Verdict, verdict};
use scene::text::labels::args;

use crate::host::url_params::Page;
use crate::{Situation, lesson_buttons};

/// The words at rest.
pub fn caption(story: &Story, place: &Place, frame: &Frame, is_summary: bool, words: &Words) -> Caption {
    let passing = caption_on_the_way(story, place, frame, words);
    if is_summary && let Some(summary) = Summary::of(frame, words) {
        return Caption { headline: summary.name, sentence: summary.sentence, note: None, ..passing };
    }
    if let Some((headline, sentence)) = frame.finale.as_ref().and_then(|it| words_of_finale(it, words)) {
        return Caption { headline, sentence, is_answer: false, ..passing };
    }
    match lesson_prompt::incident_opening(frame, words).or_else(|| lesson_prompt::prompt(frame, words)) {
        // It would ask for the button "Try again".
        Some(_) if frame.game.as_ref().is_some_and(|game| game.is_off_course) => passing,
        Some(prompt) => Caption { headline: prompt.sentence, sentence: prompt.explanation, ..passing },
        None => passing,
    }
}

/// The words after a presenter's own action. Without a cluster there is no verdict, and the lesson's own words stay.
pub fn caption_of_what_if(story: &Story, place: &Place, frame: &Frame, words: &Words) -> Caption {
    let usual = caption(story, place, frame, false, words);
    let Verdict { text, is_harm } =
        verdict(frame, words).unwrap_or(Verdict { text: usual.headline, is_harm: false });
    let sentence = words.text("story.back-to-talk").to_string();
    Caption { headline: text, sentence, is_answer: false, is_alarmed: is_harm, ..usual }
}

/// The headline and the sentence of the finale's two screens.
fn words_of_finale(finale: &Finale, words: &Words) -> Option<(String, String)> {
    let (mut values, mut screen) = (Args::new(), None);
    for act in &finale.acts {
        match *act {
            Act::Takes { leader, .. } => values.extend(args([("seller", plain(leader))])),
            Act::Leads { server, .. } => {
                values.extend(args([("leader", plain(server))]));
                screen = Some("crash");
            }
            Act::AnswersRetry { .. } => screen = Some("retry"),
            _ => {}
        }
    }
    let screen = screen?;
    let has_all = finale.listed().filter_map(Act::pattern).count() == Finale::PATTERNS;
    let headline = words.text(&format!("finale.{}", if has_all { "retry-of-all" } else { screen }));
    Some((headline.to_string(), words.fill(&format!("finale.{screen}-more"), &values)))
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
    let opening = || words.fill("story.opening", &args([("count", plain(frame.servers.len()))]));
    // The way to a first screen has the words of that screen.
    let lead_in = if place.nth == 0 { lesson_prompt::prompt(frame, words) } else { None };
    let (headline, sentence) = match lesson_prompt::incident_opening(frame, words).or(lead_in) {
        Some(first) => (first.sentence, first.explanation),
        None if frame.finale.is_some() && place.nth == 0 => {
            (words.text("finale.crash").to_string(), sentence)
        }
        None => (question.unwrap_or_else(opening), sentence),
    };
    Caption {
        headline,
        sentence,
        is_answer,
        is_alarmed: false,
        // A correct variant is no news to a class.
        note: note(frame, words).filter(|note| !matches!(note.tone, Tone::Variant | Tone::Paper)),
        name: match story.start.lesson {
            Some(lesson) if story.title.is_empty() => lesson_summary::short_title(lesson, words),
            _ => name(story, words),
        },
        nth: place.nth,
        last: place.last,
    }
}

/// The story's own title, or the name of its lesson, or of home's story, or else of any run.
pub fn name(story: &Story, words: &Words) -> String {
    match (story.start.lesson, &story.path) {
        _ if !story.title.is_empty() => story.title.clone(),
        (Some(lesson), _) => lesson_summary::name(lesson, words),
        (None, Path::Main) => words.text("story.home").to_string(),
        (None, Path::Finale(_)) => words.text("finale.name").to_string(),
        (None, Path::Own(_)) => words.text("story.own").to_string(),
    }
}

/// The title of a card or a file. Runs outside a lesson share one name, so their last question tells them apart.
pub fn title(story: &Story, screens: &[Screen], words: &Words) -> String {
    match screens.last() {
        Some(last) if story.title.is_empty() && story.start.lesson.is_none() && story.path.is_own() => {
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

/// The speaker's notes: the words, the code, the lines that the slide leaves out, and the next action. A lesson begins
/// with its problem, and ends with its solution.
pub fn notes(story: &Story, caption: &Caption, screen: &Screen, words: &Words) -> Vec<String> {
    let Screen { place, frame, is_summary } = screen;
    let mut notes = vec![caption.headline.clone(), caption.sentence.clone()];
    notes.extend(aside(screen, words).map(str::to_string));
    if *is_summary && let Some(summary) = Summary::of(frame, words) {
        notes.extend(summary.pane.iter().flat_map(|pane| pane.describe(words)));
        notes.extend(summary.describe(words));
    } else {
        notes.extend(Pane::of(frame).iter().flat_map(|pane| pane.describe_briefly(words)));
        // The finale's pane has told them.
        if frame.finale.is_none()
            && let Some(episode) = EpisodeView::of(frame, words)
        {
            notes.extend(episode.lines.iter().map(|line| format!("· {}", line.text())));
        }
    }
    let of_lesson = |part: &str| Some(words.get(&format!("{}.{part}", frame.lesson?))?.to_string());
    if place.nth == 0 {
        notes.extend(of_lesson("why"));
    } else if *is_summary {
        notes.extend(of_lesson("how"));
        let asked = frame.lesson.map(|lesson| lesson_summary::often_asked(lesson, words)).unwrap_or_default();
        notes.extend(asked.into_iter().map(|(question, answer)| format!("{question} {answer}")));
    }
    let next = next_action(story, place, frame, words);
    notes.extend(next.map(|action| words.fill("story.next", &args([("action", plain(action))]))));
    notes.retain(|it| !it.is_empty());
    notes
}

/// A remark on this stop for which the screen has no room.
fn aside<'a>(screen: &Screen, words: &'a Words) -> Option<&'a str> {
    let game = screen.frame.game.as_ref()?;
    let stop = if screen.is_summary {
        Some("summary")
    } else {
        game.main_button.as_ref().and_then(MainButton::name)
    };
    words.get(&game.text_key(&format!("aside-{}", stop?)))
}

/// The screen as one picture, which needs the page's style sheet.
pub fn still(story: &Story, page: StoryPage, screen: &Screen, words: &Words) -> StillScreen {
    let Screen { place, frame, is_summary } = screen;
    let caption = caption(story, place, frame, *is_summary, words);
    let scene = draw_at_rest(frame, &page.layout(frame));
    let summary = if *is_summary { Summary::of(frame, words) } else { None };
    let picture = summary.as_ref().map_or(Still::Run(frame, &scene), Still::Summary);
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
