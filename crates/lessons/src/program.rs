//! A pattern's program: the few lines of pseudocode that the code pane shows and the text below the lesson prints.
//!
//! Nothing executes them. The rules in force choose the lines, and a [`ProgramTracker`] lights the one that stands for
//! a server's newest note. So the pane is also true off the main path.

use std::borrow::Cow;

use model::command::Command;
use model::frame::{Code, CodeLine, LineKind, Ran};
use model::ids::{ServerId, Term};
use model::rules::{Rule, Rules};
use model::time::Time;
use narration::ChangeTracker;
use raft::{Node, Note};
use simulation::sim::{Cause, Sim, TraceEvent};

use super::Situation;

pub struct Program {
    /// The comment of the nth line, counted from 1, has the key `<lesson>.comments.<nth>`.
    pub(crate) lines: &'static [Line],
    /// The wrong rules that the lines can show.
    pub(crate) wrong_rules: &'static [Rule],
    /// The line that stands for a note.
    pub(crate) ran: fn(&Noted) -> Option<Ran>,
}

type Condition = fn(&Rules) -> bool;

#[derive(Clone, Copy)]
pub(crate) struct Line {
    text: &'static str,
    /// For a line of the pattern, whether the servers follow it.
    is_followed: Option<Condition>,
    /// What they may follow instead.
    wrong: Option<(&'static str, Condition)>,
}

/// A server's note, with the state right after its event.
pub(crate) struct Noted<'a> {
    pub note: &'a Note,
    pub server: ServerId,
    pub node: &'a Node,
    pub event: &'a TraceEvent,
    pub rules: &'a Rules,
    /// The server's term before the event.
    pub earlier_term: Term,
}

impl Noted<'_> {
    /// Whether the same server has made such a note in the same event.
    pub(crate) fn comes_with(&self, is_wanted: fn(&Note) -> bool) -> bool {
        self.event.notes().any(|(server, note)| server == self.server && is_wanted(note))
    }
}

impl Line {
    pub(crate) const fn plain(text: &'static str) -> Line {
        Line { text, is_followed: None, wrong: None }
    }

    pub(crate) const fn added(text: &'static str, is_followed: Condition) -> Line {
        Line { text, is_followed: Some(is_followed), wrong: None }
    }

    pub(crate) const fn or_wrong(self, text: &'static str, is_followed: Condition) -> Line {
        Line { wrong: Some((text, is_followed)), ..self }
    }

    fn under(&self, rules: &Rules) -> CodeLine {
        let (text, kind) = match (self.wrong, self.is_followed) {
            (Some((text, is_followed)), _) if is_followed(rules) => (text, LineKind::Wrong),
            (_, Some(is_followed)) if is_followed(rules) => (self.text, LineKind::Added),
            (_, Some(_)) => (self.text, LineKind::Missing),
            (_, None) => (self.text, LineKind::Plain),
        };
        CodeLine { text: Cow::Borrowed(text), kind }
    }
}

impl Program {
    /// The program under Raft's rules.
    pub fn whole(&self) -> Code {
        self.under(&Rules::default())
    }

    fn under(&self, rules: &Rules) -> Code {
        Code { lines: self.lines.iter().map(|line| line.under(rules)).collect(), ..Code::default() }
    }

    /// False under user code or another wrong rule, and if the user commits in the leader's place.
    fn can_show(&self, now: &Situation) -> bool {
        let mut changed = now.sim.rules().non_default().into_iter();
        changed.all(|rule| rule.is_variant() || self.wrong_rules.contains(&rule)) && !now.has_manual_commit()
    }
}

/// Follows a run through a program. It is part of each checkpoint, so it is also right after a seek or an undo.
#[derive(Clone)]
pub struct ProgramTracker {
    program: &'static Program,
    code: Code,
    /// When a server last ran the lit line.
    lit_at: Time,
}

impl ProgramTracker {
    pub fn new(program: &'static Program, sim: &Sim) -> ProgramTracker {
        ProgramTracker { program, code: program.under(sim.rules()), lit_at: sim.now() }
    }

    pub fn code(&self, now: &Situation) -> Option<Code> {
        self.program.can_show(now).then(|| self.code.clone())
    }

    /// Call this after every event, before `changes` sees it.
    pub fn see(&mut self, sim: &Sim, event: &TraceEvent, changes: &ChangeTracker) {
        if let Cause::Command(command) = &event.cause {
            let unlit = self.program.under(sim.rules());
            // An earlier decision says nothing about another order, or about another program.
            if matches!(command, Command::Buy { .. } | Command::Retry { .. })
                || unlit.lines != self.code.lines
            {
                self.code = unlit;
            }
        }
        for (server, note) in event.notes() {
            let Some(node) = sim.node(server) else { continue };
            let earlier_term = changes.earlier_term(server);
            let noted = Noted { note, server, node, event, rules: sim.rules(), earlier_term };
            if let Some(ran) = (self.program.ran)(&noted) {
                self.light(ran, server, event);
            }
        }
    }

    /// Of several different decisions at one instant, the first stays lit.
    fn light(&mut self, ran: Ran, server: ServerId, event: &TraceEvent) {
        let code = &mut self.code;
        if code.lines[ran.lines.start].kind == LineKind::Missing {
            return;
        }
        if code.ran.as_ref() != Some(&ran) {
            if code.ran.is_some() && self.lit_at == event.at {
                return;
            }
            code.ran = Some(ran);
            code.servers.clear();
        }
        if let Err(place) = code.servers.binary_search(&server) {
            code.servers.insert(place, server);
        }
        self.lit_at = event.at;
    }
}
