//! The steps of which actions are made, and the loop that takes them in order. A function first changes the player,
//! and then lists its tasks in the order in which they will run.

use model::wire::ToWorker;
use scene::text::episode::EpisodeView;

use crate::worker::Purpose;
use crate::{Action, Effect, Hold, Notice, Player, Source};

pub(crate) enum Task {
    Do(Action),
    Open(Source),
    /// Later tasks wait for the reply, unless the purpose is in the background.
    Send(ToWorker, Purpose),
    /// Plays visibly until just before the last of this many steps. A move must then go to that step.
    Glide(u16),
    JumpToPress(u16),
    Hold(Hold),
    /// Chooses the line with this event number, of the current frame's episode.
    ChooseLine(u64),
    /// Holds the slide's press, with the words for the current frame.
    HoldPress,
    /// A question's prepared run stands at its beginning.
    BeginAnswer,
    PlayUnlessWaiting,
    /// Says why a command was refused, or else shows its effect.
    FollowCommand {
        plays: bool,
    },
    Notify(Notice),
    /// Answers the host's command, if there is one.
    Answer,
    Ready,
    /// Updates the slider's marks, the timeline and the saved session.
    Refresh,
}

impl Player {
    /// Takes tasks, and then actions, until one has to wait.
    pub(crate) fn work(&mut self) {
        while !self.worker.is_moving() && !self.keeps_gliding() {
            let Some(task) = self.tasks.pop_front().or_else(|| self.next_action()) else { return };
            self.added_tasks = 0;
            self.run(task);
        }
    }

    fn next_action(&mut self) -> Option<Task> {
        let action = self.actions.pop_front()?;
        assert!(self.host.reference.is_none(), "a host's command is answered before the next action");
        self.worker.refused = None;
        self.tasks.push_back(Task::Refresh);
        Some(Task::Do(action))
    }

    /// Adds a task after those that the current task or reply has added, and before all others.
    pub(crate) fn then(&mut self, task: Task) {
        self.tasks.insert(self.added_tasks, task);
        self.added_tasks += 1;
    }

    pub(crate) fn then_do(&mut self, action: Action) {
        self.then(Task::Do(action));
    }

    pub(crate) fn then_move(&mut self, request: ToWorker) {
        self.then_send(request, Purpose::Move);
    }

    pub(crate) fn then_send(&mut self, request: ToWorker, purpose: Purpose) {
        self.then(Task::Send(request, purpose));
    }

    fn run(&mut self, task: Task) {
        match task {
            Task::Do(action) => self.begin(action),
            Task::Open(source) => self.open(source),
            Task::Send(request, purpose) => self.send(request, purpose),
            Task::Glide(steps) => self.ask_for_glide(steps),
            Task::JumpToPress(press) => self.jump_to_press(press),
            Task::Hold(hold) => self.hold = Some(hold),
            Task::ChooseLine(event_number) => {
                self.choose_line(event_number, EpisodeView::of(&self.frame, &self.words).unwrap_or_default())
            }
            Task::HoldPress => self.hold = self.caption().map(Hold::Press),
            Task::BeginAnswer => self.begin_answer(),
            Task::PlayUnlessWaiting => self.play_unless_waiting(),
            Task::FollowCommand { plays } => self.follow_command(plays),
            Task::Notify(notice) => self.notify(notice),
            Task::Answer => self.ask_for_answer(),
            Task::Ready => {
                self.note_resumed_code();
                self.emit(Effect::Ready);
            }
            Task::Refresh => self.refresh(),
        }
    }
}
