//! Writes down the presses and the episodes of a visit to the home page or the sandbox.

use model::command::{Command, format_sides};
use model::frame::Frame;
use model::words::Words;
use player::{Action, Situation, episode};
use scene::selection::Selection;
use tests::CHEOLSU;

use super::{Row, Transcript, in_both_languages};
use crate::support::hands::offered;
use crate::support::screen::Screen;
use crate::support::waiting::is_answered;

impl Transcript {
    /// Prints the screen's presses, each episode that had its answer at the next press, and the last one.
    pub(super) fn visit(&mut self, screen: &Screen) {
        let mut first_frame = None;
        let mut labels = Vec::new();
        for (action, frame, situation) in &screen.presses {
            let Some(label) = label(action, frame) else { continue };
            if is_answered(frame)
                && let Some(before) = first_frame.take()
            {
                self.press(&std::mem::take(&mut labels).join(", "));
                self.result(before, frame, *situation);
            }
            first_frame.get_or_insert(frame);
            labels.push(label);
        }

        if !labels.is_empty() {
            self.press(&labels.join(", "));
        }
        self.result(first_frame.unwrap_or(&screen.frame), &screen.frame, screen.player.situation());
    }

    fn result(&mut self, before: &Frame, frame: &Frame, situation: Situation) {
        self.episode(&in_both_languages(|words| rows(frame, situation, words)));
        let hint = |words: &Words| episode::hint(&episode::shown(frame, situation, words), situation, words);
        self.episode(&in_both_languages(|words| vec![("hint", hint(words))]));
        self.account(before, frame);
    }
}

fn rows(frame: &Frame, situation: Situation, words: &Words) -> Vec<Row> {
    let shown = episode::shown(frame, situation, words);
    let title = episode::title(&shown, situation, words);
    // Without a recall, the small line is the page's own heading, which never changes.
    let recall = if shown.recall.is_some() { title.slogan.map(|line| line.text) } else { None };

    // An experiment's heading is its task, which its case prints once.
    let is_task = situation.experiment.is_some();
    let question = if is_task { episode::question_above_lines(&shown, situation) } else { title.heading };

    let mut rows = vec![("recall", recall.unwrap_or_default()), ("question", question)];
    rows.extend(shown.lines.iter().map(|line| (shown.prominence(line.event_number).into(), line.text())));
    rows.push(("answer", shown.takeaway.clone()));
    rows.push(("note", episode::extension(&shown, situation, words)));
    rows
}

/// The button that has made an action on this frame. `None` if it only controls the playback.
fn label(action: &Action, frame: &Frame) -> Option<String> {
    Some(match action {
        Action::Command(Command::CrashLeader) => "Crash leader".into(),
        Action::BringBack => format!("Bring {} back", frame.server_ids().find(|id| frame.is_down(*id))?),
        Action::StartEmpty => "Start with empty logs".into(),
        Action::Command(Command::Buy { .. }) => "Buy another".into(),
        Action::Command(Command::Retry { .. }) => "Retry request".into(),
        Action::Command(Command::HealAll) => "Heal network".into(),
        Action::Command(Command::Partition { groups, .. }) => format!("Split {}", format_sides(groups)),
        Action::Command(command) => format!("`{}`", command.name()),
        Action::Commands(commands) => label_in_panel(commands, frame),
        _ => return None,
    })
}

fn label_in_panel(commands: &[Command], frame: &Frame) -> String {
    let mut panels = vec![(Selection::Customer(CHEOLSU), "Cheolsu".to_string())];
    panels.extend(frame.packets.iter().map(|it| (Selection::Message(it.id), "a message".to_string())));
    for id in frame.server_ids() {
        panels.push((Selection::Server(id), id.to_string()));
        panels.extend(frame.server_ids().map(|other| (Selection::Link(id, other), format!("{id}–{other}"))));
    }

    for (target, name) in panels {
        if let Some((label, _)) = offered(frame, target).into_iter().find(|(_, runs)| runs == commands) {
            return format!("{label} ({name})");
        }
    }
    panic!("no panel offers {commands:?}")
}
