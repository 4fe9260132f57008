//! A pattern's program: the few lines of pseudocode that the code pane shows and the text below the lesson prints.
//!
//! Nothing executes them. The rules in force choose the lines, and a [`ProgramTracker`] lights the one that stands for
//! a server's newest note. So the pane is also true off the main path.

use std::borrow::Cow;

use model::command::Command;
use model::frame::{Code, CodeLine, CodeValue, LineKind, Ran};
use model::ids::{Index, ServerId, Term};
use model::rules::{Rule, Rules};
use model::shop::Item;
use model::time::Time;
use model::words::{Arg, word};
use narration::ChangeTracker;
use raft::shop::Trade;
use raft::{Node, Note, Payload};
use simulation::sim::{Cause, Sim, TraceEvent};

use super::Situation;

pub struct Program {
    /// The comment of a lesson's nth line, counted from 1 through all its programs, has the key `<lesson>.comments.<nth>`.
    pub(crate) lines: &'static [Line],
    /// The wrong rules that the lines can show.
    pub(crate) wrong_rules: &'static [Rule],
    /// Whether the run has the figures that the lines name.
    pub(crate) has_its_figures: fn(&Sim) -> bool,
    /// The line that stands for a note.
    pub(crate) ran: fn(&Noted) -> Option<Ran>,
    pub(crate) ran_without_note: RanWithoutNote,
}

/// The server and the line that stand for an event, such as a heartbeat. It also gets the line that is lit.
type RanWithoutNote = fn(&Sim, &TraceEvent, Option<usize>) -> Option<(ServerId, Ran)>;

type Condition = fn(&Rules) -> bool;

#[derive(Clone, Copy)]
pub(crate) struct Line {
    text: &'static str,
    kind: LineKind,
    /// Whether the servers follow it.
    is_followed: Condition,
    /// The line that they follow instead under this condition.
    variant: Option<(&'static str, LineKind, Condition)>,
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

    pub(crate) fn is_leader(&self) -> bool {
        self.node.leader() == Some(self.server)
    }

    /// The orders in this part of the server's log.
    pub(crate) fn trades(&self, first: Index, last: Index) -> impl Iterator<Item = Trade> {
        let entries = self.node.log().entries_from(first).iter().take_while(move |it| it.id.index <= last);
        entries.filter_map(|entry| trade_of(entry.payload))
    }

    /// The value joins those with which the same line has just run.
    pub(crate) fn one_more(&self, ran: Ran, part: &'static str, value: CodeValue) -> Ran {
        ran.with_one_more(part, self.server, value)
    }
}

pub(crate) fn trade_of(payload: Payload) -> Option<Trade> {
    if let Payload::Request { trade, .. } = payload { Some(trade) } else { None }
}

pub(crate) fn item_of(trade: Trade) -> Item {
    let (Trade::Buy(goods) | Trade::Sell(goods)) = trade;
    goods.item
}

/// The argument that names a trade's item in a phrase.
pub(crate) fn item_arg(trade: Trade) -> (&'static str, Arg) {
    ("item", word(format!("code.{}", item_of(trade).name())))
}

impl Line {
    pub(crate) const fn plain(text: &'static str) -> Line {
        Line { text, kind: LineKind::Plain, is_followed: |_| true, variant: None }
    }

    pub(crate) const fn added(text: &'static str, is_followed: Condition) -> Line {
        Line { kind: LineKind::Added, is_followed, ..Line::plain(text) }
    }

    /// A line of the pattern that no rule leaves out. It looks like one from when a server first runs such a line.
    pub(crate) const fn unreached(text: &'static str) -> Line {
        Line { kind: LineKind::Unreached, ..Line::plain(text) }
    }

    pub(crate) const fn or_wrong(self, text: &'static str, is_followed: Condition) -> Line {
        Line { variant: Some((text, LineKind::Wrong, is_followed)), ..self }
    }

    pub(crate) const fn or_plain(self, text: &'static str, is_followed: Condition) -> Line {
        Line { variant: Some((text, LineKind::Plain, is_followed)), ..self }
    }

    fn under(&self, rules: &Rules, is_reached: bool) -> CodeLine {
        let (text, kind) = match self.variant {
            Some((text, kind, is_followed)) if is_followed(rules) => (text, kind),
            _ if !(self.is_followed)(rules) => (self.text, LineKind::Missing),
            _ if self.kind == LineKind::Unreached && is_reached => (self.text, LineKind::Added),
            _ => (self.text, self.kind),
        };
        CodeLine { text: Cow::Borrowed(text), kind }
    }
}

impl Program {
    /// The defaults.
    pub(crate) const EMPTY: Program = Program {
        lines: &[],
        wrong_rules: &[],
        has_its_figures: |_| true,
        ran: |_| None,
        ran_without_note: |_, _, _| None,
    };

    /// The program under Raft's rules.
    pub fn whole(&self) -> Code {
        Code { lines: self.under(&Rules::default(), true), ..Code::default() }
    }

    fn under(&self, rules: &Rules, is_reached: bool) -> Vec<CodeLine> {
        self.lines.iter().map(|line| line.under(rules, is_reached)).collect()
    }

    /// False under user code or another wrong rule, and if the user commits in the leader's place.
    fn can_show(&self, now: &Situation) -> bool {
        let mut changed = now.sim.rules().non_default().into_iter();
        changed.all(|rule| rule.is_variant() || self.wrong_rules.contains(&rule))
            && (self.has_its_figures)(now.sim)
            && !now.has_manual_commit()
    }
}

/// Follows a run through a program. It is part of each checkpoint, so it is also right after a seek or an undo.
#[derive(Clone)]
pub struct ProgramTracker {
    program: &'static Program,
    code: Code,
    /// When a server last ran the lit line.
    lit_at: Time,
    /// Whether that was in the event that is being read.
    is_lit_by_this_event: bool,
    /// Whether a server has run a [`Line::unreached`].
    is_reached: bool,
}

impl ProgramTracker {
    pub fn new(program: &'static Program, sim: &Sim) -> ProgramTracker {
        let code = Code { lines: program.under(sim.rules(), false), ..Code::default() };
        ProgramTracker { program, code, lit_at: sim.now(), is_lit_by_this_event: false, is_reached: false }
    }

    pub fn code(&self, now: &Situation) -> Option<Code> {
        self.program.can_show(now).then(|| self.code.clone())
    }

    /// Call this after every event, before `changes` sees it.
    pub fn see(&mut self, sim: &Sim, event: &TraceEvent, changes: &ChangeTracker) {
        self.is_lit_by_this_event = false;
        if let Cause::Command(command) = &event.cause {
            let lines = self.program.under(sim.rules(), self.is_reached);
            // An earlier decision says nothing about another order, or about another program.
            if matches!(command, Command::Buy { .. } | Command::Retry { .. }) || lines != self.code.lines {
                self.code = Code { lines, ..Code::default() };
            }
        }
        let lit = self.code.ran.as_ref().map(|ran| ran.lines.start);
        if let Some((server, ran)) = (self.program.ran_without_note)(sim, event, lit) {
            self.light(ran, server, sim);
        }
        for (server, note) in event.notes() {
            let Some(node) = sim.node(server) else { continue };
            let earlier_term = changes.earlier_term(server);
            let noted = Noted { note, server, node, event, rules: sim.rules(), earlier_term };
            if let Some(ran) = (self.program.ran)(&noted) {
                self.light(ran, server, sim);
            }
        }
    }

    /// Of several different decisions at one instant, the first stays lit, unless its server goes on to another message.
    /// Two votes may arrive together, and the count must not stay at the first.
    fn light(&mut self, ran: Ran, server: ServerId, sim: &Sim) {
        let code = &mut self.code;
        match code.lines[ran.lines.start].kind {
            LineKind::Missing => return,
            LineKind::Unreached => {
                self.is_reached = true;
                code.lines = self.program.under(sim.rules(), true);
            }
            _ => {}
        }
        let goes_on = code.servers == [server] && !self.is_lit_by_this_event;
        match &mut code.ran {
            Some(lit) if lit.is_like(&ran) => lit.join(ran),
            Some(_) if self.lit_at == sim.now() && !goes_on => return,
            _ => (code.ran, code.servers) = (Some(ran), Vec::new()),
        }
        if let Err(place) = code.servers.binary_search(&server) {
            code.servers.insert(place, server);
        }
        self.lit_at = sim.now();
        self.is_lit_by_this_event = true;
    }
}
