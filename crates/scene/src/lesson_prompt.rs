//! The texts of a lesson's card: the current prompt or the ending of the game, and the progress of the
//! challenge. The page shows the prompt in place of the ordinary headline.

use model::frame::{ChallengeTask, Frame, GoalDone, MainButton};
use model::lesson::LessonId;
use model::time::Time;
use model::words::{Args, Words, plain};

use crate::story_view::lesson_pictures::high_water::committed_purchases;
use crate::story_view::lesson_pictures::{election, single_server, throughput, web_servers};
use crate::text::Wording;
use crate::text::headline::headline;
use crate::text::labels::{args, server_list};

/// The card's sentence and its explanation. `None` while the game plays without offering a move.
pub fn prompt(frame: &Frame, words: &Words) -> Option<Wording> {
    let mut prompt = without_follow_up(frame, words)?;
    if let Some(question) = follow_up(frame, words) {
        prompt.explanation = format!("{} {question}", prompt.explanation);
    }
    Some(prompt)
}

/// The question with which an ending leads to the lesson's next chapter.
fn follow_up<'a>(frame: &Frame, words: &'a Words) -> Option<&'a str> {
    let game = frame.game.as_ref().filter(|game| !game.is_off_course)?;
    words.get(&game.text_key(&format!("ending-{}-follow-up", game.ending.as_ref()?)))
}

/// The same as [`prompt`] for a lecture, which goes on with its next slide instead.
pub(crate) fn without_follow_up(frame: &Frame, words: &Words) -> Option<Wording> {
    let (game, args) = (frame.game.as_ref()?, values(frame, words));
    let text = |part: String| words.fill(&game.text_key(&part), &args);
    if game.is_off_course {
        return Some(Wording {
            sentence: words.text("game.off-course").to_string(),
            explanation: words.text("game.off-course-more").to_string(),
        });
    }
    if let Some(ending) = &game.ending {
        let of_ending = |part: &str| {
            let of_variant = game.variant.as_ref().map(|variant| format!("ending-{ending}-{variant}{part}"));
            let known = of_variant.filter(|name| words.get(&game.text_key(name)).is_some());
            text(known.unwrap_or_else(|| format!("ending-{ending}{part}")))
        };
        return Some(Wording { sentence: of_ending(""), explanation: of_ending("-more") });
    }
    // Otherwise, the game offers another try only while too few servers run.
    if game.main_button == Some(MainButton::Again) {
        if frame.server_ids().all(|id| frame.is_down(id)) {
            return headline(frame, words);
        }
        return Some(Wording {
            sentence: words.text("game.no-majority").to_string(),
            explanation: words.text("game.no-majority-more").to_string(),
        });
    }
    let optional_text = |part: &str| {
        let key = game.text_key(part);
        words.get(&key).map(|_| words.fill(&key, &args))
    };
    let main = game.main_button.as_ref().and_then(MainButton::name);
    let opening = || Wording {
        sentence: text("opening".to_string()),
        explanation: optional_text("opening-more").unwrap_or_default(),
    };
    let of_slider = game.slider.as_ref().map(|slider| slider.name.as_str());
    let first = of_slider.or(main).or(game.moves.first().map(String::as_str))?;
    // The moves `go` and `add` stay on offer while their results play. Show no prompt during that time.
    let has_resumed = first == "go" && has_line_after(frame, game.last_command);
    let is_measuring = frame.load.is_some() && main.is_none() && game.commands > 0;
    if has_resumed || is_measuring {
        return None;
    }
    // A decision may have its own prompt: for this variant, for the main button in this chapter, for this number of web servers, for
    // this speed of the first server's clock, or for the move in general.
    let of_clock = frame.servers.first().map(|server| format!("ask-{first}-{}", server.clock_rate.percent()));
    let of_machines = frame.load.as_ref().map(|load| format!("ask-{first}-{}", load.web_servers));
    let of_chapter =
        game.chapter.iter().filter(|_| main.is_some()).map(|chapter| format!("ask-{first}-{chapter}"));
    let of_variant = game.variant.iter().map(|variant| format!("ask-{first}-{variant}"));
    for key in of_variant.chain(of_chapter).chain(of_machines).chain(of_clock).chain([format!("ask-{first}")])
    {
        if let Some(question) = optional_text(&key) {
            return Some(Wording {
                sentence: question,
                explanation: optional_text(&format!("{key}-more")).unwrap_or_default(),
            });
        }
    }
    // The opening describes the run before anything has happened, and under the rule with which the game starts.
    if has_begun(frame) && main.is_none() {
        return None;
    }
    Some(opening())
}

/// Tells of the moves that the picture itself takes. A slide leaves it out.
pub fn hint<'a>(frame: &Frame, words: &'a Words) -> Option<&'a str> {
    let game = frame.game.as_ref().filter(|game| game.waits)?;
    let stop = game.ending.as_deref().or(game.main_button.as_ref()?.name())?;
    words.get(&game.text_key(&format!("hint-{stop}")))
}

/// The question that stands above a lesson's lines while it plays. An incident begins with its opening.
pub fn question(frame: &Frame, words: &Words) -> Option<String> {
    match incident_opening(frame, words) {
        Some(opening) => Some(opening.explanation),
        None => Some(words.fill(&frame.game.as_ref()?.text_key("question"), &values(frame, words))),
    }
}

/// The question of an incident in which nothing has happened yet, and the situation.
pub fn incident_opening(frame: &Frame, words: &Words) -> Option<Wording> {
    let game = frame.game.as_ref()?;
    if has_begun(frame) || !LessonId::INCIDENTS.contains(&game.lesson) {
        return None;
    }
    let text = |part| words.fill(&game.text_key(part), &values(frame, words));
    Some(Wording { sentence: text("question"), explanation: text("opening") })
}

fn has_begun(frame: &Frame) -> bool {
    frame.episode.as_ref().is_some_and(|episode| !episode.lines.is_empty())
}

fn has_line_after(frame: &Frame, time: Time) -> bool {
    frame.episode.iter().flat_map(|episode| &episode.lines).any(|line| line.at > time)
}

/// The arguments of a lesson's texts.
pub(crate) fn values(frame: &Frame, words: &Words) -> Args {
    let mut args = match frame.lesson {
        Some(LessonId::SingleServer) => single_server::text_args(frame),
        Some(LessonId::StatelessWebServers) => web_servers::text_args(frame),
        Some(LessonId::Heartbeat) => election::text_args(frame, words),
        Some(LessonId::HighWaterMark) => args([("mark", plain(committed_purchases(frame)))]),
        Some(LessonId::UpdateQueue) => throughput::text_args(frame, words),
        _ => Args::new(),
    };
    let leader = frame.leader().map(|leader| leader.id.to_string()).unwrap_or_default();
    args.insert("server".to_string(), plain(leader));
    for (name, servers) in frame.game.iter().flat_map(|game| &game.named_servers) {
        args.insert(name.clone(), plain(server_list(servers, |id| id.to_string(), words)));
    }
    args
}

/// The text of each task in the challenge, and whether the task is done.
pub fn tasks(frame: &Frame, lesson: LessonId, words: &Words) -> Vec<(String, bool)> {
    let text = |task: &ChallengeTask| {
        words.fill(&format!("{lesson}.game.task-{}", task.name), &args([("now", plain(task.measured))]))
    };
    frame.tasks.iter().map(|task| (text(task), task.is_done)).collect()
}

/// The message for a solved challenge: "Solved in 6 actions. It can be done in 4."
pub(crate) fn solved(goal: GoalDone, words: &Words) -> String {
    let key = if goal.actions > goal.par { "goal.done" } else { "goal.done-briefly" };
    words.fill(key, &args([("actions", plain(goal.actions)), ("par", plain(goal.par))]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::{frame, words};
    use model::frame::Game;

    fn game(moves: &[&str], ending: Option<&str>) -> Game {
        Game {
            lesson: LessonId::Heartbeat,
            part: model::wire::Part::Game,
            chapter: None,
            main_button: None,
            parts: Vec::new(),
            current_part: model::frame::LessonPart::Problem,
            extra: None,
            switched: None,
            has_foreign_rules: false,
            has_detours: false,
            viewpoint: None,
            variant: None,
            endings: Vec::new(),
            switch: None,
            moves: moves.iter().map(|name| name.to_string()).collect(),
            touch: Vec::new(),
            slider: None,
            commands: 1,
            last_command: Time::ZERO,
            ordered_at: None,
            waits: true,
            ending: ending.map(str::to_string),
            speed_percent: None,
            pauses: false,
            named_servers: Vec::new(),
            is_off_course: false,
        }
    }

    #[test]
    fn prompt_shows_question_then_ending() {
        let sentence_of = |game: Game| {
            let frame = Frame { game: Some(Game { lesson: LessonId::WriteAheadLog, ..game }), ..frame() };
            prompt(&frame, &words("en")).map(|prompt| prompt.sentence)
        };
        let text = |part: &str| Some(words("en").text(&format!("write-ahead-log.game.{part}")).to_string());
        assert_eq!(sentence_of(game(&["pull"], None)), text("ask-pull"));
        let main_button = Some(MainButton::Move("pull".to_string()));
        let in_chapter = Game { chapter: Some("fix".to_string()), main_button, ..game(&["pull"], None) };
        assert_eq!(sentence_of(in_chapter), text("ask-pull-fix"));
        assert_eq!(sentence_of(game(&[], None)), None);
        assert_eq!(sentence_of(game(&[], Some("too-early"))), text("ending-too-early"));
    }
}
