//! Typed requests to the simulation worker. Each method sends one kind of request over the
//! `WorkerClient` and unpacks the responses that it can have, so that `Player` does not match on the wire
//! format. Page and worker come from the same build, so any other response is a bug and panics.

use std::rc::Rc;

use crate::browser::solver;
use crate::browser::worker::WorkerClient;
use crate::store::types::SharedRun;
use model::chain::Chain;
use model::frame::{Frame, SliderTrack, Stride};
use model::promise::PromiseId;
use model::time::Time;
use model::timeline::History;
use model::wire::{
    Abilities, CodeError, Counterexample, FrameReply, FromWorker, SlideSteps, Start, ToWorker, Violation,
};

/// A run that was read from a link or a file.
pub struct OpenedRun {
    pub start: Start,
    pub failed_expectations: Vec<String>,
    pub done: FrameReply,
}

/// Why a link or a file could not be opened.
pub enum OpenError {
    /// The run could not be decoded. `reason` is the last part of a `share.*` text key.
    Unreadable { reason: String },
    /// The file has an error, which this message describes.
    File(String),
    /// The user code in the run does not compile.
    Code(CodeError),
}

impl OpenError {
    /// Whether the run would open without the limits.
    pub fn is_too_long(&self) -> bool {
        matches!(self, OpenError::Unreadable { reason } if reason == "endless")
    }
}

/// The result of advancing the run.
#[expect(clippy::large_enum_variant, reason = "it is passed straight to a callback and never stored")]
pub enum Advanced {
    Frame(Frame),
    /// Nothing but the time has changed.
    Unchanged {
        at: Time,
    },
}

/// The findings about user code that compiles.
pub struct Findings {
    pub violation: Option<Violation>,
    pub lint: Option<CodeError>,
}

pub struct SimulationClient {
    worker: Rc<WorkerClient>,
}

impl SimulationClient {
    pub fn new(worker: Rc<WorkerClient>) -> SimulationClient {
        SimulationClient { worker }
    }

    /// Whether the worker has finished loading.
    pub fn is_ready(&self) -> bool {
        self.worker.is_ready()
    }

    /// Whether every request has been answered.
    pub fn is_idle(&self) -> bool {
        self.worker.is_idle()
    }

    pub fn abilities(&self) -> Abilities {
        self.worker.abilities()
    }

    pub fn engine(&self) -> u32 {
        self.worker.engine()
    }

    /// Applies a precomputed `Hello` and loads a run. The response is dropped, because the page already
    /// has the first frame.
    pub fn load_precomputed(&self, hello: &FromWorker, start: Start) {
        self.worker.apply_hello(hello);
        self.worker.send(&ToWorker::Load(start), |_| ());
    }

    /// Sends a request that is answered by `FrameReply`.
    pub fn send(&self, request: &ToWorker, then: impl FnOnce(FrameReply) + 'static) {
        self.worker.send(request, move |answer| {
            let FromWorker::Done(done) = answer else { panic!("this request is answered by FrameReply") };
            then(done);
        });
    }

    /// Requests the time after this many steps.
    pub fn step_time(&self, stride: Stride, count: u16, then: impl FnOnce(Option<Time>) + 'static) {
        self.worker.send(&ToWorker::StepTime(stride, count), move |answer| {
            let FromWorker::StepTime(at) = answer else { panic!("StepTime is answered by StepTime") };
            then(at);
        });
    }

    /// Sends an `Advance` or `AdvanceToStep` request.
    pub fn advance(&self, request: &ToWorker, then: impl FnOnce(Advanced) + 'static) {
        self.worker.send(request, move |answer| {
            then(match answer {
                FromWorker::Frame(frame) => Advanced::Frame(frame),
                FromWorker::Unchanged { at } => Advanced::Unchanged { at },
                _ => panic!("Advance is answered by Frame or Unchanged"),
            });
        });
    }

    /// Sends an `Open`, `OpenFile` or `OpenLongFile` request. Asks the solver if a script starts from logs.
    pub fn open(&self, request: &ToWorker, then: impl FnOnce(Result<OpenedRun, OpenError>) + 'static) {
        let client = SimulationClient::new(Rc::clone(&self.worker));
        self.worker.send(request, move |answer| {
            let result = match answer {
                FromWorker::NeedsHistory { logs, text, has_limits } => {
                    return wasm_bindgen_futures::spawn_local(async move {
                        let history = solver::history(logs).await;
                        client.open(&ToWorker::OpenWithHistory { text, has_limits, history }, then);
                    });
                }
                FromWorker::Opened { start, failed_expectations, done } => {
                    Ok(OpenedRun { start, failed_expectations, done })
                }
                FromWorker::Unreadable { reason } => Err(OpenError::Unreadable { reason }),
                FromWorker::FileError(why) => Err(OpenError::File(why)),
                FromWorker::CodeError(code_error) => Err(OpenError::Code(code_error)),
                _ => panic!("Open is answered by Opened, Unreadable, FileError or CodeError"),
            };
            then(result);
        });
    }

    /// Sends a `Share` or `ShareCounterexample` request.
    pub fn share(&self, request: &ToWorker, then: impl FnOnce(SharedRun) + 'static) {
        self.worker.send(request, move |answer| {
            let FromWorker::Shared { share, file, script, has_other_engine } = answer else {
                panic!("Share is answered by Shared")
            };
            then(SharedRun { share, file, script, has_other_engine });
        });
    }

    /// Compiles user code and runs it, in the counterexample if there is one. `then` gets the findings
    /// and the new frame, or else the compile error.
    pub fn run_user_code(
        &self,
        code: String,
        counterexample: Option<Counterexample>,
        then: impl FnOnce(Result<(Findings, FrameReply), CodeError>) + 'static,
    ) {
        self.worker.send(&ToWorker::RunUserCode { code, counterexample }, move |answer| {
            then(match answer {
                FromWorker::UserCodeApplied { violation, lint, done } => {
                    Ok((Findings { violation, lint }, done))
                }
                FromWorker::CodeError(code_error) => Err(code_error),
                _ => panic!("RunUserCode is answered by UserCodeApplied or CodeError"),
            });
        });
    }

    pub fn slide_steps(
        &self,
        file: String,
        opened_at: Time,
        stride: Stride,
        then: impl FnOnce(SlideSteps) + 'static,
    ) {
        self.worker.send(&ToWorker::SlideSteps { file, opened_at, stride }, move |answer| {
            let FromWorker::SlideSteps(steps) = answer else {
                panic!("SlideSteps is answered by SlideSteps")
            };
            then(steps);
        });
    }

    /// Requests the chain that leads to a violation of the current run.
    pub fn chain(&self, violation: Option<(PromiseId, Time)>, then: impl FnOnce(Option<Chain>) + 'static) {
        self.worker.send(&ToWorker::Chain { violation }, move |answer| {
            let FromWorker::Chain(chain) = answer else { panic!("Chain is answered by Chain") };
            then(chain);
        });
    }

    /// Requests the marks on the slider.
    pub fn marks(&self, then: impl FnOnce(SliderTrack) + 'static) {
        self.worker.send(&ToWorker::Marks, move |answer| {
            let FromWorker::Marks(marks) = answer else { panic!("Marks is answered by Marks") };
            then(marks);
        });
    }

    /// Requests the data for the timeline. The worker replays the whole run to build it.
    pub fn history(&self, then: impl FnOnce(History) + 'static) {
        self.worker.send(&ToWorker::History, move |answer| {
            let FromWorker::History(history) = answer else { panic!("History is answered by History") };
            then(history);
        });
    }
}
