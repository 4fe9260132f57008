//! "Recent runs": an action saves the sandbox's run, and no step loses an action that a row has.

use model::command::{Command, Timed};
use model::ids::ServerId;
use model::time::Time;
use model::wire::Start;
use player::{Action, RecentRun, Visit};
use search::Rng;
use tests::sample_size;

use crate::support::screen::{Screen, visit};

fn start_of(row: &RecentRun) -> Start {
    simulation::share::open(&row.run).expect("a row is a saved run").start
}

/// Whether a run has the set-up and all actions of another.
fn contains(run: &Start, set_up: &Start, commands: &[Timed]) -> bool {
    run.without_commands() == set_up.without_commands() && run.commands.starts_with(commands)
}

fn random_action(rng: &mut Rng, screen: &Screen) -> Action {
    let server = ServerId::new(rng.below(3) as u8);
    match rng.below(12) {
        0..=2 => Action::Command(Command::Crash { server }),
        3 | 4 => Action::BringBack,
        5 => Action::Undo,
        6 => Action::Redo,
        7 => Action::StartOver,
        8 => Action::SetUp { servers: rng.pick(&[3, 5]), is_paper: None },
        9 if !screen.recent_runs.is_empty() => {
            screen.recent_runs[rng.below(screen.recent_runs.len() as u64) as usize].open(String::new())
        }
        _ => Action::Seek(Time::from_ms(rng.below(6_000) as i64)),
    }
}

#[test]
fn a_step_changes_at_most_one_row_and_only_by_adding_actions() {
    for seed in 0..sample_size(20, 500) {
        let mut rng = Rng::new(seed, 0);
        let mut tabs = [1, 2].map(|random_seed| Screen::new(Visit { random_seed, ..visit("sandbox") }));
        let mut rows = Vec::new();
        for _ in 0..40 {
            let screen = &mut tabs[rng.below(2) as usize];
            if rng.below(8) == 0 {
                *screen =
                    Screen::new(Visit { session: screen.session.clone(), ..screen.player.visit().clone() });
            }
            screen.recent_runs.clone_from(&rows);
            let action = random_action(&mut rng, screen);
            let commands = screen.driver.commands().to_vec();
            screen.press(action.clone());

            let is_edit = matches!(action, Action::Command(_) | Action::BringBack);
            let after = Vec::from_iter(screen.recent_runs.iter().map(start_of));
            let gone =
                Vec::from_iter(rows.iter().filter(|row| !screen.recent_runs.contains(row)).map(start_of));
            assert!(is_edit || screen.recent_runs == rows, "seed {seed}: {action:?} has written");
            assert!(gone.len() <= 1, "seed {seed}");
            for old in gone {
                assert!(
                    after.iter().any(|run| contains(run, &old, &old.commands)),
                    "seed {seed}: a row is lost"
                );
            }
            if is_edit && screen.driver.commands() != commands {
                let is_shown = |run| contains(run, screen.player.opening(), screen.driver.commands());
                assert!(after.iter().any(is_shown), "seed {seed}: {action:?} was not saved");
            }
            rows.clone_from(&screen.recent_runs);
        }
    }
}

#[test]
fn further_actions_keep_one_row_and_only_the_sandboxs_own_page_has_any() {
    for (url, count) in [("sandbox", 1), ("sandbox?embed=1&paper=1&id=a", 0), ("home", 0), ("heartbeat", 0)] {
        let mut screen = Screen::at(url);
        screen.press(Action::Command(Command::CrashLeader));
        screen.press(Action::BringBack);
        assert_eq!(screen.recent_runs.len(), count, "{url}");
    }
}
