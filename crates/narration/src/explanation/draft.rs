//! An explanation before its values are formatted. Every line of the event list gets a draft, but only the
//! one that a frame shows is turned into strings.

use model::decisions::Decision;
use model::frame::{Document, Explanation, Ground, Pin, Section};
use model::ids::{ClientId, EntryId, Index, RequestNumber, ServerId, Term};
use model::words::{Arg, Args, plain, word};
use raft::Members;
use raft::shop::Outcome;

use crate::entries::shop_answer;
use crate::event_list::name;

/// How many reasons fit on the rule line.
const GROUNDS_MAX: usize = 2;

/// The keys are those of `locales/en/explanations.toml`, without the name of their table.
#[derive(Clone, Debug)]
pub(super) struct Draft {
    decision: &'static str,
    section: Option<(Document, &'static str)>,
    grounds: Vec<DraftGround>,
    values: Vec<(&'static str, Value)>,
    /// The decision functions that the server consulted.
    functions: Vec<Decision>,
}

#[derive(Clone, Debug)]
struct DraftGround {
    key: &'static str,
    is_skipped: bool,
    pins: Vec<Pin>,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Value {
    Number(u64),
    Server(ServerId),
    Servers(Members),
    Client(ClientId),
    Outcome(Outcome),
}

macro_rules! values {
    ($($type:ty: $convert:expr;)*) => {$(
        impl From<$type> for Value {
            fn from(value: $type) -> Value {
                $convert(value)
            }
        }
    )*};
}

values! {
    u64: Value::Number;
    u8: |count: u8| Value::Number(count.into());
    Index: |index: Index| Value::Number(index.0);
    Term: |term: Term| Value::Number(term.0);
    RequestNumber: |number: RequestNumber| Value::Number(number.0);
    ServerId: Value::Server;
    Members: Value::Servers;
    ClientId: Value::Client;
    Outcome: Value::Outcome;
}

impl Draft {
    /// A decision that is not part of Raft.
    pub(super) fn new(decision: &'static str) -> Draft {
        Draft { decision, section: None, grounds: Vec::new(), values: Vec::new(), functions: Vec::new() }
    }

    pub(super) fn paper(decision: &'static str, sections: &'static str) -> Draft {
        Draft { section: Some((Document::Paper, sections)), ..Draft::new(decision) }
    }

    pub(super) fn dissertation(decision: &'static str, sections: &'static str) -> Draft {
        Draft { section: Some((Document::Dissertation, sections)), ..Draft::new(decision) }
    }

    pub(super) fn with(mut self, name: &'static str, value: impl Into<Value>) -> Draft {
        self.values.push((name, value.into()));
        self
    }

    /// Adds the index and the term of an entry, under these two names.
    pub(super) fn with_entry(self, [index, term]: [&'static str; 2], entry: EntryId) -> Draft {
        self.with(index, entry.index).with(term, entry.term)
    }

    /// Adds a reason, if there is room for it.
    pub(super) fn because(mut self, key: &'static str, pins: impl IntoIterator<Item = Pin>) -> Draft {
        if self.grounds.len() < GROUNDS_MAX {
            self.grounds.push(DraftGround { key, is_skipped: false, pins: pins.into_iter().collect() });
        }
        self
    }

    /// Adds a requirement that the server did not check. If there is no room, it replaces the last
    /// ordinary reason.
    pub(super) fn skipping(mut self, key: &'static str, pins: impl IntoIterator<Item = Pin>) -> Draft {
        if self.grounds.iter().any(|ground| ground.is_skipped && ground.key == key) {
            return self;
        }
        let ground = DraftGround { key, is_skipped: true, pins: pins.into_iter().collect() };
        if self.grounds.len() < GROUNDS_MAX {
            self.grounds.push(ground);
        } else if let Some(ordinary) = self.grounds.iter_mut().rfind(|ground| !ground.is_skipped) {
            *ordinary = ground;
        }
        self
    }

    pub(super) fn decided_by(mut self, function: Decision) -> Draft {
        self.functions.push(function);
        self
    }

    /// If user code has replaced one of the functions, names it in place of one reason. The reason that
    /// stays is a skipped one, or else the one that points at the most values.
    pub(super) fn naming_user_code(mut self, code: Option<dsl::Program>) -> Draft {
        self.functions.retain(|function| code.is_some_and(|code| code.source(*function as usize).is_some()));
        if self.functions.is_empty() {
            return self;
        }
        let kept = self.grounds.drain(..).rev().max_by_key(|ground| (ground.is_skipped, ground.pins.len()));
        self.grounds.extend(kept);
        self.because("user-code", [])
    }

    fn args(&self) -> Args {
        let mut args: Args =
            self.values.iter().map(|(name, value)| (name.to_string(), value.arg())).collect();
        if !self.functions.is_empty() {
            let names: Vec<&str> = self.functions.iter().map(|function| function.signature().name).collect();
            args.insert("functions".to_string(), plain(names.join(", ")));
        }
        args
    }
}

impl Value {
    fn arg(self) -> Arg {
        match self {
            Value::Number(number) => plain(number),
            Value::Server(server) => plain(server),
            Value::Servers(servers) => {
                plain(servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(", "))
            }
            Value::Client(client) => name(client),
            Value::Outcome(outcome) => word(format!("answer.{}", shop_answer(outcome).name())),
        }
    }
}

/// A decision that a server made in a certain event.
#[derive(Clone, Debug)]
pub struct Decided {
    pub(super) server: ServerId,
    pub(super) previous_term: Option<Term>,
    pub(super) draft: Draft,
}

impl Decided {
    pub fn explanation(&self) -> Explanation {
        let Decided { server, previous_term, ref draft } = *self;
        let ground = |DraftGround { key, is_skipped, pins }: &DraftGround| Ground {
            text: format!("explain.{}.{key}", if *is_skipped { "skipped" } else { "reason" }),
            is_skipped: *is_skipped,
            pins: pins.clone(),
        };
        Explanation {
            server,
            previous_term: previous_term.map(|term| term.0),
            decision: format!("explain.decision.{}", draft.decision),
            grounds: draft.grounds.iter().map(ground).collect(),
            args: draft.args(),
            section: draft
                .section
                .map(|(document, numbers)| Section { document, numbers: numbers.to_string() }),
        }
    }
}
