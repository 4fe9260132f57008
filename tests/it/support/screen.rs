//! Connects the page's player to a driver, so that tests can use the page and watch its screen without a browser.

use std::collections::VecDeque;
use std::sync::{Arc, LazyLock};

use driver::{Driver, counterexample};
use lessons::Lesson;
use model::frame::Frame;
use model::lesson::LessonId;
use model::rules::Rule;
use model::wire::{Counterexample, HuntStatus, Start, ToWorker};
use model::words::Words;
use player::host::commands::Answer;
use player::host::slide_params::SlideKind;
use player::host::url_params::{self, Page, PageContext};
use player::{
    Action, ClassQuestion, Effect, Input, Notice, PageData, Player, RecentRun, Session, Situation, Source,
    Visit,
};
use scene::editor::tasks::TASKS;
use scene::rulebook::home_rule::WRONG_CHOICES;
use scene::text::episode::{EpisodeView, LineView};
use scene::text::explanation::rule_line;
use scene::text::headline::headline;
use tests::{World, words};

static WORDS: LazyLock<Arc<Words>> = LazyLock::new(|| Arc::new(words("en")));

pub static ONE_OF_FIVE: LazyLock<Counterexample> = LazyLock::new(|| find(&WRONG_CHOICES[0].start()));

pub fn find(start: &Start) -> Counterexample {
    let mut hunt = counterexample::hunt(start);
    let status = std::iter::repeat_with(|| hunt.advance()).find(HuntStatus::is_over);
    status.and_then(|status| status.counterexample).expect("the hunt is over")
}

/// The editor's first function, with this comparison.
pub fn majority(operator: &str) -> String {
    TASKS[0].function(&format!("count {operator} servers / 2"))
}

/// What the page at a URL such as `sandbox?seed=7` would read.
pub fn visit(url: &str) -> Visit {
    let (visit, warnings) = visit_with_warnings(url);
    assert!(warnings.is_empty(), "{warnings:?}");
    visit
}

pub fn visit_with_warnings(url: &str) -> (Visit, Vec<String>) {
    visit_in(url, false)
}

pub fn visit_in(url: &str, framed: bool) -> (Visit, Vec<String>) {
    let (name, query) = url.split_once('?').unwrap_or((url, ""));
    let page = match name {
        "home" | "one-of-five" => Page::Home,
        "sandbox" => Page::Sandbox,
        "rulebook" => Page::Rulebook,
        "write" => Page::Write,
        lesson => Page::Lesson(lesson.parse().expect("a page")),
    };
    let link = url_params::shared_run(&format!("?{query}"));
    let context = PageContext {
        lang: "en".into(),
        page,
        framed,
        shared: link.is_some(),
        prefers_reduced_motion: false,
    };
    let (settings, warnings) = url_params::read(&super::parameters(&format!("?{query}")), &context);
    let question = Lesson::with_questions().find(|(lesson, _)| {
        page == Page::Lesson(lesson.id) && matches!(settings.slide, Some(SlideKind::Question(_)))
    });
    let question = question.map(|(lesson, question)| ClassQuestion {
        text: "Why?".into(),
        right: (1, "Because.".into()),
        answer: World::of(Driver::play(lesson.id, question.walkthrough, LessonId::SEED)).share(),
        fix: None,
        states_change: lesson.id == LessonId::LeaderAndFollowers,
    });
    let wrong_word = (name == "one-of-five").then(|| (name.to_string(), ONE_OF_FIVE.clone()));
    let data = PageData { page, first: Vec::new(), question, wrong_word, prepared_slides: Vec::new() };
    let code = (page == Page::Write).then(|| Rule::written(&majority(">=")));
    let early = player::Early::default();
    let visit = Visit {
        data,
        settings,
        link,
        session: None,
        random_seed: 1,
        early,
        code,
        url_may_have_own_code: false,
    };
    (visit, warnings)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// The Story view with an episode.
    Episode,
    Story,
    Raft,
}

pub struct Screen {
    pub player: Player,
    pub driver: Driver,
    /// The requests to the worker and the solver that have no reply yet.
    requests: VecDeque<Effect>,
    pub frame: Frame,
    frames: u64,
    /// The number of requests so far.
    pub sent: usize,
    pub notice: Option<Notice>,
    pub session: Option<Session>,
    pub recent_runs: Vec<RecentRun>,
    pub answers: Vec<Answer>,
    pub is_hunting: bool,
    /// Each action so far, with the frame and the situation in which it was made.
    pub presses: Vec<(Action, Frame, Situation)>,
    /// The screen time so far, and that of one animation frame.
    pub now_ms: f64,
    pub frame_ms: f64,
}

impl Screen {
    pub fn new(visit: Visit) -> Screen {
        let mut screen = Screen {
            player: Player::new(visit, Arc::clone(&WORDS)),
            driver: Driver::new(),
            requests: VecDeque::new(),
            frame: Frame::default(),
            frames: 0,
            sent: 0,
            notice: None,
            session: None,
            recent_runs: Vec::new(),
            answers: Vec::new(),
            is_hunting: false,
            presses: Vec::new(),
            now_ms: 0.0,
            frame_ms: 1_000.0 / 60.0,
        };
        screen.input(Input::Start);
        screen.input(Input::Worker(Box::new(screen.driver.hello())));
        while screen.reply() {}
        screen
    }

    pub fn at(url: &str) -> Screen {
        Screen::new(visit(url))
    }

    /// Plays this run on a page that has this view.
    pub fn open(start: Start, view: View) -> Screen {
        let mut screen = Screen::at(match view {
            View::Episode => "home",
            View::Story => "sandbox?embed=1",
            View::Raft => "sandbox?embed=1&view=raft",
        });
        screen.press(Action::Open(Source::Prepared(start)));
        screen.press(Action::Autoplay);
        screen
    }

    /// The requests that this causes wait for [`Screen::reply`].
    pub fn input(&mut self, input: Input) {
        for effect in self.player.handle(input) {
            match effect {
                Effect::Send(_) | Effect::Solve(_) => {
                    self.sent += 1;
                    self.requests.push_back(effect);
                }
                Effect::Frame(frame) => (self.frame, self.frames) = (*frame, self.frames + 1),
                Effect::Ready => {
                    assert!(self.frames > 0, "the page mounts its components only after a frame")
                }
                Effect::Notice(notice) => self.notice = notice,
                Effect::Save(session) => self.session = Some(session),
                Effect::SaveRecentRun { start, file } => {
                    if let Some(position) = RecentRun::replaced_by(&start, &self.recent_runs) {
                        self.recent_runs.remove(position);
                    }
                    self.recent_runs.push(RecentRun::new(&start, file, String::new()));
                }
                Effect::Answer(answer) => self.answers.push(answer),
                Effect::Hunt(start) => self.is_hunting = start.is_some(),
                _ => {}
            }
        }
        self.frame.at = self.player.now();
    }

    /// Answers the oldest request. Returns false if there is none.
    pub fn reply(&mut self) -> bool {
        let reply = match self.requests.pop_front() {
            Some(Effect::Send(request)) => Input::Worker(Box::new(self.driver.receive(request))),
            Some(Effect::Solve(logs)) => Input::Solved(solver::script::of_text(&logs, &WORDS)),
            _ => return false,
        };
        self.input(reply);
        true
    }

    /// Waits until every action is complete, and any step has played.
    pub fn settle(&mut self) {
        while self.reply() {}
        while self.player.is_animating() && !self.player.is_playing() {
            self.tick();
        }
    }

    /// Returns whether the action has caused no notice.
    pub fn press(&mut self, action: Action) -> bool {
        self.notice = None;
        self.presses.push((action.clone(), self.frame.clone(), self.player.situation()));
        self.input(Input::Action(action));
        self.settle();
        self.notice.is_none()
    }

    /// Plays one animation frame. Returns whether it has brought a new `Frame`.
    pub fn tick(&mut self) -> bool {
        let before = self.frames;
        self.now_ms += self.frame_ms;
        self.input(Input::Tick(self.now_ms));
        while self.reply() {}
        self.frames > before
    }

    pub fn hash(&mut self) -> String {
        let done = self.driver.receive(ToWorker::State).into_done();
        done.hash
    }

    pub fn episode(&self, words: &Words) -> EpisodeView {
        EpisodeView::of(&self.frame, words).expect("the run has episodes")
    }

    /// The newest sentence, followed by its explanation or its reasons.
    pub fn text(&self, words: &Words) -> Vec<String> {
        let own = match self.player.shows_raft() {
            false if self.player.shows_episode() => {
                let episode = self.episode(words);
                let newest_first = episode.lines.iter().rev().map(LineView::text);
                Some(
                    std::iter::once(episode.takeaway.clone())
                        .chain(newest_first)
                        .filter(|it| !it.is_empty())
                        .take(1)
                        .collect(),
                )
            }
            false => None,
            true => rule_line(&self.frame, words).map(|line| line.plain_lines()),
        };
        own.or_else(|| headline(&self.frame, words).map(|headline| headline.into_texts().into()))
            .unwrap_or_else(|| vec![String::new()])
    }

    /// Plays until `is_over`, and returns each sentence with the milliseconds for which it was shown.
    pub fn watch(&mut self, words: &Words, is_over: impl Fn(&Screen) -> bool) -> Vec<(String, u32)> {
        let mut seen: Vec<(String, f64)> = Vec::new();
        while !is_over(self) {
            let sentence = self.text(words).remove(0);
            match seen.last_mut().filter(|(last, _)| *last == sentence) {
                Some((_, ms)) => *ms += self.frame_ms,
                None => seen.push((sentence, self.frame_ms)),
            }
            self.tick();
        }
        seen.into_iter().map(|(sentence, ms)| (sentence, ms as u32)).collect()
    }

    pub fn watch_for(&mut self, words: &Words, seconds: u32) -> Vec<(String, u32)> {
        let end_ms = self.now_ms + f64::from(seconds) * 1_000.0;
        self.watch(words, |screen| screen.now_ms >= end_ms)
    }
}
