//! Playback. It turns real time into simulated time, and asks the worker to advance that far. While the run is paused
//! or the page is hidden, it needs no ticks and sends no requests. Nor does it send any from one event to the next.

use crate::pacer::{Pace, Pacer, Viewer, has_only_heartbeats, step_duration_ms};
use model::frame::Stride;
use model::time::Time;
use model::wire::ToWorker;
use scene::text::slide::{Caption, Subject};

use crate::host::incoming::SlideSignal;
use crate::host::url_params::Page;
use crate::worker::Purpose;
use crate::{Action, Effect, Hold, Mode, Player, QuestionStep};

// These durations are real time, in milliseconds.

/// How often the clock on the screen is updated while nothing but the time changes.
const TIME_SHOWN_MS: f64 = 100.0;
/// How often the slider's marks and the timeline are refreshed while the run plays.
const REFRESH_MS: f64 = 500.0;
/// How long a run waits after its program has got the fix, so that the new lines are seen to arrive and can be read.
const NEW_CODE_MS: f64 = 1_400.0;
/// How long a whole term takes on a slide.
const TERM_MS: f64 = 3_500.0;
/// How long heartbeats play on a page that nobody touches.
const UNTOUCHED_MS_MAX: f64 = 180_000.0;

/// A stretch of the run that plays in a fixed real time, while the run counts as paused.
struct Glide {
    from: Time,
    to: Time,
    duration_ms: f64,
    /// The real time of its first tick.
    started_ms: Option<f64>,
}

/// Nothing happens before this time, so playback passes it without the worker.
#[derive(Clone, Copy)]
pub(crate) struct Quiet {
    pub until: Time,
    /// The promise holds only for requests with this stride. `None` stands for a constant speed.
    pub stride: Option<Stride>,
}

#[derive(Default)]
pub(crate) struct Clock {
    pub speed: Option<f64>,
    pub is_visible: bool,
    /// Whether the page is in presenter mode, in which an audience watches without touching it.
    pub is_projected: bool,
    /// The real time of the first tick since the latest input, or since anything but heartbeats has happened.
    pub idle_since_ms: Option<f64>,
    /// The time at which the run opened or was restored.
    pub opened_at: Time,
    is_playing: bool,
    pub waits: bool,
    /// Whether the frame on the screen has lines of code that the one before it lacked.
    pub has_new_code: bool,
    /// Present while the run waits for them to be read, with the real time of its first tick.
    shows_new_code: Option<Option<f64>>,
    /// How far the run has come, and the playback time, which runs slightly ahead of it.
    reached: Time,
    wanted: Time,
    /// The quiet time that the worker's latest reply has announced.
    pub quiet: Option<Quiet>,
    /// The newest request to advance that was not sent because of that.
    unsent: Option<ToWorker>,
    pacer: Pacer,
    glide: Option<Glide>,
    /// The real times of the latest tick, [`Effect::Time`] and refresh.
    now_ms: f64,
    time_shown_ms: f64,
    refreshed_ms: f64,
}

impl Clock {
    pub(crate) fn new(speed: Option<f64>) -> Clock {
        Clock { speed, is_visible: true, ..Clock::default() }
    }

    fn waits_for_reader(&mut self, now_ms: f64) -> bool {
        self.shows_new_code
            .as_mut()
            .is_some_and(|since_ms| now_ms - *since_ms.get_or_insert(now_ms) < NEW_CODE_MS)
    }

    /// Whether playback is suspended to save the battery.
    fn is_asleep(&self) -> bool {
        self.idle_since_ms.is_some_and(|since_ms| self.now_ms - since_ms > UNTOUCHED_MS_MAX)
    }

    /// If the worker `has_stopped` elsewhere than playback wanted, playback goes on from there.
    pub(crate) fn reach(&mut self, at: Time, has_stopped: bool) {
        self.reached = at;
        if has_stopped {
            self.wanted = at;
        }
    }
}

impl Player {
    /// The latest simulated time up to which the frame is known to hold.
    pub fn now(&self) -> Time {
        self.clock.reached
    }

    /// It stays true while the page is hidden or asleep, and while time waits.
    pub fn is_playing(&self) -> bool {
        self.clock.is_playing
    }

    /// Whether time waits for the user's choice.
    pub fn waits(&self) -> bool {
        self.clock.waits
    }

    pub fn is_animating(&self) -> bool {
        let moves = self.clock.is_playing && !self.clock.waits || self.clock.glide.is_some();
        moves && self.clock.is_visible && !self.clock.is_asleep()
    }

    pub fn speed(&self) -> Option<f64> {
        self.clock.speed
    }

    pub fn pace(&self) -> Pace {
        self.clock.pacer.pace()
    }

    pub(crate) fn play(&mut self) {
        match &self.hold {
            _ if matches!(self.mode, Mode::Question(QuestionStep::Question)) => {}
            Some(Hold::Line(chosen)) => self.play_from(chosen.resumes_at),
            _ => (self.hold, self.clock.is_playing) = (None, true),
        }
    }

    /// Plays although the user may be choosing something.
    pub(crate) fn play_at_once(&mut self) {
        self.clock.waits = false;
        self.play();
    }

    pub(crate) fn play_from(&mut self, at: Time) {
        self.then_move(ToWorker::Seek { at });
        self.then_do(Action::Play);
    }

    /// Plays, unless a game waits for a move or has ended, or a slide waits for the clicker.
    pub(crate) fn play_unless_waiting(&mut self) {
        let game_waits = self.frame.game.as_ref().is_some_and(|game| game.waits || game.ending.is_some());
        if self.is_story_moving() || (!game_waits && !matches!(self.mode, Mode::Slide { .. })) {
            self.clock.shows_new_code = self.clock.has_new_code.then_some(None);
            self.play();
        }
    }

    pub(crate) fn pause(&mut self) {
        (self.clock.is_playing, self.clock.waits, self.clock.glide) = (false, false, None);
        self.clock.shows_new_code = None;
    }

    pub(crate) fn come_to_rest(&mut self) {
        (self.clock.pacer, self.clock.wanted) = (Pacer::default(), self.now());
        self.show_time();
        self.refresh();
    }

    pub(crate) fn tick(&mut self, now_ms: f64) {
        if !self.is_animating() || self.passes_screen(now_ms) || self.clock.waits_for_reader(now_ms) {
            return;
        }
        let has_audience = self.visit.settings.is_embedded || self.clock.is_projected;
        // A counterexample pauses by itself, once both runs have shown their outcome.
        let may_sleep = !has_audience && self.counterexample().is_none();
        let (viewer, clock) = (self.viewer(), &mut self.clock);
        clock.now_ms = now_ms;
        clock.idle_since_ms =
            (may_sleep && has_only_heartbeats(&self.frame)).then(|| clock.idle_since_ms.unwrap_or(now_ms));
        clock.wanted = match &mut clock.glide {
            Some(Glide { from, to, duration_ms, started_ms }) => {
                let progress = ((now_ms - *started_ms.get_or_insert(now_ms)) / *duration_ms).min(1.0);
                Time::from_us(from.us() + (progress * to.since(*from).us() as f64) as i64)
            }
            None => clock.pacer.tick(now_ms, &self.frame, [clock.wanted, clock.reached], viewer),
        };
        let wanted = clock.wanted;
        clock.glide.take_if(|glide| wanted >= glide.to);
        self.emit(Effect::Draw(wanted.min(self.now())));
        let is_idle = self.worker.pending.is_empty() && self.worker.solving.is_none();
        if is_idle && self.is_animating() && wanted > self.now() {
            self.advance(wanted);
            if now_ms - self.clock.refreshed_ms >= REFRESH_MS {
                self.clock.refreshed_ms = now_ms;
                self.refresh();
            }
        }
    }

    pub(crate) fn advance(&mut self, to: Time) {
        let to = self.story_goal().map_or(to, |goal| to.min(goal));
        let request = match self.clock.glide {
            Some(_) => ToWorker::AdvanceToStep { to, stride: self.stride(), stops_at_heartbeats: false },
            None => self.clock.pacer.request(to, &self.frame, self.viewer()),
        };
        let stride = if let ToWorker::AdvanceToStep { stride, .. } = request { Some(stride) } else { None };
        match self.clock.quiet.filter(|quiet| quiet.stride == stride) {
            Some(quiet) if to < quiet.until && self.is_animating() => {
                self.clock.unsent = Some(request);
                self.pass_time(to, to);
                self.arrive_at_screen();
            }
            Some(_) => {
                // This request covers the time of the one that was not sent.
                self.clock.unsent = None;
                self.send(request, Purpose::Advance { to, stride });
            }
            None => self.send(request, Purpose::Advance { to, stride }),
        }
    }

    /// Brings the worker to the time on the screen, which an action or another request is about.
    pub(crate) fn end_quiet_time(&mut self) {
        self.clock.quiet = None;
        if let Some(unsent) = self.clock.unsent.take() {
            self.send(unsent, Purpose::CatchUp);
        }
    }

    fn viewer(&self) -> Viewer {
        let is_story_view = self.view_stride() == Stride::StoryView;
        // A lesson in a frame shows the newest line of its episode.
        let follows_episode = is_story_view
            && (self.frame.game.is_some()
                || self.frame.comparison.is_some()
                || self.shows_episode()
                || self.is_story());
        Viewer {
            stride: if follows_episode { Stride::Episode } else { self.view_stride() },
            speed: self.clock.speed,
            goal: self.story_goal().or(self.counterexample().map(|found| found.at)),
        }
    }

    /// Nothing has happened up to `at`.
    pub(crate) fn pass_time(&mut self, at: Time, wanted: Time) {
        self.clock.reached = at;
        // Unlike a simulation, a recording has an end.
        if at < wanted && self.page() == Page::Recording {
            self.pause();
        }
        if !self.is_animating() || self.clock.now_ms - self.clock.time_shown_ms >= TIME_SHOWN_MS {
            self.show_time();
        }
    }

    fn show_time(&mut self) {
        (self.clock.time_shown_ms, self.frame.at) = (self.clock.now_ms, self.now());
        self.emit(Effect::Time(self.now()));
    }

    pub(crate) fn ask_for_glide(&mut self, steps: u16) {
        if !self.visit.settings.reduced_motion && self.page() != Page::Recording {
            self.then_send(ToWorker::StepTime(self.stride(), steps), Purpose::Glide);
        }
    }

    /// Plays until just before `step`, because later events can have the same time.
    pub(crate) fn glide_towards(&mut self, step: Option<Time>) {
        let Some(step) = step else { return };
        let is_term = self.stride() == Stride::Term;
        // A slide keeps its words, because those of the steps that it skips would pass too quickly to be read.
        match &mut self.hold {
            Some(Hold::Press(caption)) if is_term => {
                let headline = self.words.text("raft.next-term").into();
                *caption = Caption { subject: Subject::Motion, ..Caption::plain(headline, None) }
            }
            Some(Hold::Press(caption)) => caption.subject = Subject::Motion,
            _ => self.hold = None,
        }
        let (from, to) = (self.now(), Time::from_us(step.us() - 1));
        let duration_ms = if is_term { TERM_MS } else { step_duration_ms(&self.frame, step) };
        self.clock.glide = (to > from).then_some(Glide { from, to, duration_ms, started_ms: None });
    }

    /// Ends a glide early if nobody sees it, or if the user or the host waits for an action.
    pub(crate) fn keeps_gliding(&mut self) -> bool {
        let can_wait = |it: &Action| {
            matches!(
                it,
                Action::Ask(ToWorker::Share | ToWorker::ShareWithCode(_))
                    | Action::Autoplay
                    | Action::Signal(SlideSignal::Start)
            )
        };
        if !self.clock.is_visible || !self.actions.iter().all(can_wait) {
            self.clock.glide = None;
        }
        self.clock.glide.is_some()
    }
}
