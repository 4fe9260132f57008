//! Checks that the texts for the event list and the lessons exist in every language, have all their
//! arguments, and stay within their length limits.

use std::collections::BTreeSet;

use lessons::{Chapter, Game, Lesson};
use model::command::Command;
use model::wire::{Part, Start};
use model::words::placeholders;
use scene::text::commands::describe_options;
use simulation::sim::Options;

use tests::{CHEOLSU, World, rule, words};

/// Plays an eventful run. Each line of its event list must have a text and all of its arguments.
#[test]
fn every_line_of_an_eventful_run_has_a_text() {
    let mut world = World::new(7);
    let (first, other) = ("A".parse().expect("a server"), "B".parse().expect("a server"));
    let mut lines = Vec::new();
    world.buy();
    world.until_led();
    for command in [
        Command::LoseAnswer { client: CHEOLSU },
        Command::Sell { client: CHEOLSU, item: model::shop::Item::MagicShield, count: Some(2), server: None },
        Command::RetryAsNew { client: CHEOLSU },
        Command::Cut { from: first, to: other, both: true },
        Command::Heal { from: first, to: other, both: false },
        Command::Hold { from: first, to: other },
        Command::Release { from: first, to: other },
        Command::Partition { groups: vec![vec![first, other]], customers: None },
        Command::HealAll,
        Command::PauseServer { server: other },
        Command::ResumeServer { server: other },
        Command::SlowDisk { server: other, ms: Some(500) },
        Command::SlowDisk { server: other, ms: None },
        Command::SpeedUpDisk { server: other },
        Command::Network { loss_percent: Some(30), latency_ms: None, jitter_ms: None, reorder: None },
        Command::Pace { heartbeat_ms: Some(900), election_ms: None, sync_ms: None },
        Command::Option { name: "region-DE".to_string(), value: 70 },
        Command::Option { name: "region-DE".to_string(), value: 0 },
        Command::Rule(rule("pre-vote:off")),
        Command::ViewStock { client: CHEOLSU, server: Some(other) },
        Command::ClockRate { server: other, percent: 90 },
        Command::ClockRate { server: other, percent: 100 },
        Command::TransferLeadership { server: other },
        Command::CrashLeader,
        Command::Retry { client: CHEOLSU },
        Command::TimeOut { server: other },
        Command::Rule(rule("pre-vote:on")),
        Command::Network { loss_percent: Some(0), latency_ms: None, jitter_ms: None, reorder: None },
        Command::HealAll,
    ] {
        let _ = world.try_act(command);
        let message = world.frame().packets.first().map(|packet| packet.id);
        for command in message
            .into_iter()
            .flat_map(|message| [Command::Delay { message, ms: None }, Command::Duplicate { message }])
        {
            world.act(command);
        }
        let now = world.frame().at.ms();
        world.advance(now + 3_000);
        lines.append(&mut world.lines);
    }
    let kinds: BTreeSet<&str> = lines.iter().map(|line| line.kind.name()).collect();
    assert!(kinds.len() > 35, "too few kinds of events: {kinds:?}");
    for lang in ["en", "ko"] {
        let words = words(lang);
        for line in &lines {
            let filled = words.fill(&line.text, &line.args);
            assert!(!filled.contains(['{', '}']), "{lang}: {filled}");
            for name in placeholders(words.text(&line.text)) {
                assert!(line.args.contains_key(&name), "{}: {{{name}}} has no argument", line.text);
            }
            for arg in line.args.values() {
                if let model::words::Arg::Word(key) = arg {
                    assert!(words.get(key).is_some(), "{key} has no text in {lang}");
                }
            }
        }
    }
}

/// A counterexample lists each option that the search has changed.
#[test]
fn every_option_of_a_cluster_can_be_described() {
    let options = Options::table().filter(|(name, _)| !["users", "web-servers"].contains(name));
    let options: Vec<(String, u32)> = options.map(|(name, range)| (name.to_string(), *range.end())).collect();
    for lang in ["en", "ko"] {
        let text = describe_options(&options, &[], &words(lang)).expect("there are options");
        assert!(!text.contains("condition."), "{text}");
    }
}

/// Counts words in English and syllables in Korean.
fn length(lang: &str, text: &str) -> usize {
    match lang {
        "en" => text.split_whitespace().count(),
        _ => text.chars().filter(|character| ('가'..='힣').contains(character)).count(),
    }
}

/// The names of the texts that a game must have.
fn needed_by(game: &Game) -> Vec<String> {
    let mut names = vec!["opening".to_string()];
    let endings = game.endings.iter().map(|ending| format!("ending-{}", ending.name));
    names.extend(endings.flat_map(|key| [format!("{key}-more"), key]));
    names.extend(game.moves.iter().map(|one| format!("move-{}", one.name)));
    names.extend(game.chapters.iter().any(Chapter::is_extra).then(|| "to-extra".to_string()));
    if game.moves.iter().any(|one| !one.slider_values.is_empty()) {
        names.extend(["slider", "place"].map(str::to_string));
    }
    names.extend(game.switch.map(|_| "switch".to_string()));
    let pauses = game.chapters.iter().flat_map(|chapter| chapter.cues).filter(|cue| !cue.is_move);
    names.extend(pauses.map(|cue| format!("move-{}", cue.name)));
    let is_switched = |chapter: &Chapter| game.switch.is_some() && chapter.rule == game.switch;
    let is_named = |[one, next]: &&[Chapter; 2]| {
        is_switched(one) == is_switched(next) && one.is_extra() == next.is_extra()
    };
    names.extend(game.chapters.array_windows().filter(is_named).map(|[_, next]| format!("to-{}", next.name)));
    names
}

#[test]
fn lesson_texts_are_complete_and_short() {
    let common = [
        "link",
        "title",
        "description",
        "myth",
        "why",
        "how",
        "term-1",
        "term-1-more",
        "used",
        "hint-1",
        "hint-2",
        "hint-3",
    ];
    let of_question = ["aloud", "slide.answer-1", "slide.answer-2", "slide.answer-3", "slide.why"];
    for lesson in Lesson::ALL {
        let games = [("game", Some(&lesson.game)), ("game.second", lesson.second_game.as_ref())];
        let games = || games.into_iter().filter_map(|(table, game)| Some((table, game?)));
        let mut needed: BTreeSet<String> = common.map(str::to_string).into();
        needed.extend(lesson.id.next().is_none_or(|next| !next.is_pattern()).then(|| "next".to_string()));
        needed.extend(lesson.question.iter().flat_map(|_| of_question.map(str::to_string)));
        if lesson.challenge.is_some() {
            let start = Start { lesson: Some(lesson.id), part: Part::Challenge, ..Start::default() };
            let tasks = World::start(start).frame().tasks;
            assert!(tasks.len() > 1, "{}", lesson.id);
            needed.extend(tasks.iter().map(|task| format!("game.task-{}", task.name)));
            needed.extend(["game.task", "game.learned"].map(str::to_string));
        }
        for (table, game) in games() {
            needed.extend(needed_by(game).into_iter().map(|name| format!("{table}.{name}")));
        }
        needed.extend(games().map(|(table, _)| format!("{table}.question")));
        needed.insert("game.summary".to_string());
        needed.extend(lesson.program.as_ref().map(|_| "game.runs-on".to_string()));
        needed.extend(lesson.has_two_parts().then(|| "game.to-second".to_string()));
        let optional = |part: &str| {
            let in_game =
                part.strip_prefix("game.second.").or(part.strip_prefix("game.")).unwrap_or_default();
            let starts = [
                "ask-",
                "hint-",
                "switch-back",
                "with-",
                "without-",
                "note-",
                "summary-",
                "outcome-",
                "aside-",
                "opening-more",
            ];
            starts.iter().any(|start| in_game.starts_with(start))
                || part.strip_suffix("-follow-up").is_some_and(|ending| needed.contains(ending))
                || (part.starts_with("comments.") && lesson.program.is_some())
                || part.starts_with("asked-")
                || (part.starts_with("term-") && !needed.contains(part))
                // Allow the variants of a task that explain a failed attempt, and those of an ending.
                || needed.iter().any(|key| key.contains(".task-") && part.starts_with(&format!("{key}-")))
                || (!needed.contains(part) && needed.iter().any(|key| key.contains(".ending-") && part.starts_with(&format!("{key}-"))))
        };
        for lang in ["en", "ko"] {
            let words = words(lang);
            let text = |part: &str| words.text(&format!("{}.{part}", lesson.id)).to_string();
            let prefix = format!("{}.", lesson.id);
            let found = words.iter().filter_map(|(key, _)| key.strip_prefix(&prefix));
            let found: BTreeSet<String> = found.filter(|part| !optional(part)).map(str::to_string).collect();
            assert_eq!(found, needed, "{} in {lang}", lesson.id);

            let (prompt, paragraph) = if lang == "en" { (28, 80) } else { (65, 180) };
            for (key, _) in words.iter().filter(|(key, _)| key.starts_with(&format!("{prefix}game."))) {
                let parts = ["", "-more", "-follow-up"].map(|part| words.get(&format!("{key}{part}")));
                let length: usize = parts.into_iter().flatten().map(|text| length(lang, text)).sum();
                assert!(length <= prompt, "{lang} {key}: {length}");
            }
            for part in ["why", "how"] {
                assert!(length(lang, &text(part)) <= paragraph, "{lang} {} {part}", lesson.id);
            }
            let name = scene::lesson_summary::name(lesson.id, &words);
            assert!(text("link").ends_with(&format!(" · {name}")), "{lang} {}: one name", lesson.id);
        }
    }
}
