//! Adds facts to an episode. No line is dropped, but a repetition joins the line that has said it before.

use model::command::Command;
use model::frame::{
    Chip, DETAILED_CLIENTS_MAX, EpisodeLine, EventKind, Fact, MessageKind, Obstacle, Question, Role,
};
use model::ids::{Endpoint, Index, ServerId};
use model::rules::Dedupe;
use raft::shop::Trade;
use raft::{Note, Payload};
use simulation::sim::{Answer, Cause, Detail, Sim, TraceEvent};

use super::takeaway::newest_request;
use super::{CHEOLSU, Episodes};
use crate::narration::event_list::has_note;
use crate::narration::frame::role;
use crate::narration::steps::routine::concerns_one_customer;

/// From this many lines on, each kind has one more, which shows its newest fact.
const LONG_LIST: usize = 30;

/// One line of these kinds makes the point, whichever server or customer a later one names.
const TOLD_ONCE: &[EventKind] = &[
    EventKind::KnowsRequest,
    EventKind::LearnsCommitIndex,
    EventKind::OverwritesInPlace,
    EventKind::SendsAgain,
    EventKind::TriesAgain,
    EventKind::AsksViewAgain,
    EventKind::Votes,
];

/// The kind under which questions and lessons list a fact. It is usually that of the event's line.
pub fn kind_of(fact: &Fact, of_line: EventKind) -> EventKind {
    match fact {
        Fact::Copies { .. } => EventKind::Appends,
        Fact::Commits { .. } | Fact::ChargesAgain { .. } => EventKind::Commits,
        Fact::LosesReply { .. } => EventKind::Drop,
        Fact::FindsInCache { .. } => EventKind::AnswersFromCache,
        Fact::CatchesUp { .. } => EventKind::CatchesUp,
        Fact::Deletes { .. } | Fact::ArrivesLate { .. } => EventKind::Truncates,
        Fact::FollowersApply { .. } => EventKind::Applies,
        Fact::AccountChanges { .. } => EventKind::Learns,
        Fact::Campaigns { .. } | Fact::SplitVote => EventKind::Campaigns,
        Fact::RefusesOldTerm { .. } => EventKind::RejectsOldTerm,
        Fact::Detour { .. } => EventKind::Redirects,
        _ => of_line,
    }
}

impl Episodes {
    /// The fact of a command, together with the others of its press.
    pub(super) fn as_press(&self, event: &TraceEvent, fact: Fact) -> Fact {
        match fact {
            _ if let Cause::Command(Command::Cut { from, .. }) = event.cause
                && self.episode.question == Question::Split =>
            {
                Fact::CutOff { servers: vec![from] }
            }
            Fact::Event(line)
                if line.kind == EventKind::TimeOut && self.timed_out.len() > 1 && self.subject.is_none() =>
            {
                Fact::TimeOutTogether { servers: self.timed_out.clone() }
            }
            fact => fact,
        }
    }

    /// Fits a fact to the lines before it. `None` if it adds nothing to them.
    pub(super) fn in_context(&mut self, sim: &Sim, fact: Fact) -> Option<Fact> {
        match fact {
            Fact::Tells { .. } if sim.clients().len() > DETAILED_CLIENTS_MAX => Some(served(sim)),
            _ if self.is_crowd && concerns_one_customer(&fact) => None,
            Fact::RequestLost { .. } | Fact::Redirects { .. } | Fact::Retries { .. } => {
                self.as_detour(sim, fact)
            }
            Fact::Commits { .. } => self.as_commit(sim, fact),
            Fact::PreVote { .. }
                if self.has(|it| is_election(it) || matches!(it, Fact::TimeOutTogether { .. })) =>
            {
                None
            }
            Fact::PreVote { server }
                if self.episode.newest_fact()
                    == Some(&Fact::CannotCampaign { server, why: Obstacle::NoMajority }) =>
            {
                None
            }
            Fact::Campaigns { .. } => self.as_round(sim, fact),
            _ => Some(fact),
        }
    }

    /// Cheolsu's way round a server that is down takes one line.
    fn as_detour(&mut self, sim: &Sim, fact: Fact) -> Option<Fact> {
        match fact {
            Fact::RequestLost { client, server }
                if client == CHEOLSU && !sim.is_up(server) && self.lists(EventKind::Redirects) =>
            {
                self.missed.get_or_insert(server);
                Some(fact)
            }
            Fact::Redirects { leader: Some(leader), .. } | Fact::Retries { server: leader, .. }
                if let Some(down) = self.missed.filter(|it| !sim.is_up(*it)) =>
            {
                (sim.leader() == Some(leader)).then_some(Fact::Detour { down, leader })
            }
            Fact::Redirects { leader: None, .. } => None,
            _ => Some(fact),
        }
    }

    /// A commit is told if it is that of the newest order of the customer in question. Its line says "it" only if
    /// that is also the order that the lines have named last.
    fn as_commit(&self, sim: &Sim, mut fact: Fact) -> Option<Fact> {
        let Fact::Commits { leader, index, ref mut named, .. } = fact else { return Some(fact) };
        let entry = sim.node(leader)?.log().get(Index(index))?;
        let Payload::Request { client, number, trade: Trade::Buy(goods), .. } = entry.payload else {
            return None;
        };
        let asker = match self.episode.question {
            _ if self.subject.is_some() => client,
            Question::Arrival | Question::Order | Question::Retry => CHEOLSU,
            Question::Request(asker) => asker,
            _ => client,
        };
        let named_last = self.episode.lines.iter().rev().find_map(|line| match line.fact {
            Fact::Orders { client, number, .. }
            | Fact::Resends { client, number }
            | Fact::Retries { client, number, .. }
            | Fact::FindsInCache { client, number, .. } => Some(Some((client, number))),
            Fact::Commits { named: Some(_), .. } | Fact::Deletes { .. } => Some(None),
            _ => None,
        });
        *named =
            (named_last.flatten() != Some((client, number.0))).then_some((client, (goods.item, goods.count)));
        (asker == client && newest_request(sim, client)?.number == number).then_some(fact)
    }

    /// Tells what a delayed append does to its receiver's log.
    pub(super) fn as_late_arrival(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        mut fact: Option<Fact>,
    ) -> Option<Fact> {
        if let Cause::Command(Command::Delay { message, .. }) = event.cause {
            self.delayed = Some(message);
        }
        let has_landed =
            self.delayed.take_if(|id| sim.network().flights().all(|(it, _)| it.0 != *id)).is_some();
        if has_landed
            && let Cause::Arrived(message) = event.cause
            && let (MessageKind::Append, Endpoint::Server(server)) = (message.kind, message.to)
        {
            if let Some(Fact::Deletes { is_late, .. }) = &mut fact {
                *is_late = true;
            } else if !has_note(&event.details, |note| {
                matches!(note, Note::Appends { .. } | Note::Truncates { .. })
            }) {
                return fact.or(Some(Fact::ArrivesLate { server }));
            }
        }
        fact
    }

    /// What the followers do after a lost reply decides how a new leader will answer the retry.
    pub(super) fn followers_apply(&self, sim: &Sim, event: &TraceEvent) -> Option<Fact> {
        let is_due =
            matches!(self.episode.newest_fact()?, Fact::LosesReply { .. } | Fact::FollowersApply { .. });
        if !is_due || !self.lists(EventKind::Applies) {
            return None;
        }
        let server = event.details.iter().find_map(|detail| match *detail {
            Detail::Noted { server, note: Note::Applies { outcome: Some(_), duplicate: false, .. } } => {
                Some(server)
            }
            _ => None,
        })?;
        let saves_reply = !matches!(sim.rules().dedupe, Dedupe::LeaderMemory | Dedupe::Off);
        (sim.leader()? != server).then(|| Fact::FollowersApply { servers: vec![server], saves_reply })
    }

    /// Adds to a campaign what has started it, and whether an earlier round has failed.
    fn as_round(&mut self, sim: &Sim, fact: Fact) -> Option<Fact> {
        let Fact::Campaigns { server, rivals, term, by_timer, .. } = fact else { return Some(fact) };
        // A candidate asks for votes only once its own is on disk.
        if sim.node(server)?.votes().is_empty() {
            self.by_timer = by_timer;
            return None;
        }
        // A lesson leaves out the pre-vote that the timer has started.
        let by_timer = by_timer || self.by_timer || self.subject.is_some();
        let previous = self.episode.lines.iter().map(|line| &line.fact).rfind(|fact| is_election(fact));
        let has_failed = match previous {
            Some(&Fact::Campaigns { term: before, is_again, .. }) => before < term || is_again,
            _ => false,
        };
        Some(Fact::Campaigns {
            server,
            rivals,
            term,
            by_timer,
            is_again: has_failed && sim.leader().is_none(),
        })
    }

    /// Makes a fact the newest line, unless the list has it.
    pub(super) fn add(&mut self, sim: &Sim, event: &TraceEvent, mut fact: Fact, kind: EventKind) {
        let is_action = matches!(event.cause, Cause::Command(_));
        if !is_action && self.has_told(sim, &fact, kind) {
            return;
        }
        let joined = self.join_earlier_line(&mut fact);
        if joined.is_some_and(|nth| self.episode.lines[nth].fact == fact) {
            return;
        }
        if joined.is_none() || changes_its_words(&fact) {
            self.since = event.number;
        }
        if let Some(nth) = joined {
            self.episode.lines.remove(nth);
        }
        self.push(sim, event, fact, kind);
    }

    pub(super) fn push(&mut self, sim: &Sim, event: &TraceEvent, fact: Fact, kind: EventKind) {
        if let Some(nth) = self.surplus_line(kind) {
            self.episode.lines.remove(nth);
        }
        let line = EpisodeLine { event_number: event.number, at: event.at, kind, fact, chips: chips(sim) };
        self.episode.lines.push(line);
    }

    /// Whether a line since the press says the same, or the list has its one line of this kind.
    fn has_told(&self, sim: &Sim, fact: &Fact, kind: EventKind) -> bool {
        let reaches_leader = matches!(*fact, Fact::Retries { server, .. } if sim.leader() == Some(server));
        let is_told_once = TOLD_ONCE.contains(&kind) && !reaches_leader;
        self.episode.lines.iter().any(|old| {
            is_told_once && old.kind == kind || old.at >= self.pressed_at && says_the_same(&old.fact, fact)
        })
    }

    /// Makes `fact` say what an earlier line says too, and returns the position of that line. Nothing joins a line from
    /// before the press, or from before the newest leader.
    fn join_earlier_line(&self, fact: &mut Fact) -> Option<usize> {
        let lines = &self.episode.lines;
        let first = lines.iter().rposition(|old| matches!(old.fact, Fact::Wins { .. })).unwrap_or(0);
        (first..lines.len()).rfind(|nth| {
            lines[*nth].at >= self.pressed_at && join(fact, &lines[*nth].fact, self.is_settled())
        })
    }

    /// The line of a long list that makes room for a newer one of its kind.
    fn surplus_line(&self, kind: EventKind) -> Option<usize> {
        let lines = &self.episode.lines;
        (LONG_LIST..lines.len()).find(|nth| lines[*nth].kind == kind)
    }

    pub(super) fn has(&self, is_match: impl Fn(&Fact) -> bool) -> bool {
        self.episode.lines.iter().any(|line| is_match(&line.fact))
    }
}

/// Whether a joined line must be read again. One more name in a line needs no time of its own.
fn changes_its_words(joined: &Fact) -> bool {
    matches!(joined, Fact::PreVote { .. } | Fact::Campaigns { .. } | Fact::Served { .. })
}

fn chips(sim: &Sim) -> Vec<Chip> {
    let chip = |(server, _)| match sim.node(server) {
        Some(node) => Chip { server, role: role(node.role()), term: node.term().0 },
        None => Chip { server, role: Role::Down, term: 0 },
    };
    sim.servers().map(chip).collect()
}

fn says_the_same(one: &Fact, other: &Fact) -> bool {
    match (one, other) {
        (Fact::Event(one), Fact::Event(other)) => (one.kind, &one.args) == (other.kind, &other.args),
        _ => one == other,
    }
}

/// Makes `new` say what `old` says too. Returns false if they need a line each.
fn join(new: &mut Fact, old: &Fact, is_settled: bool) -> bool {
    let add = |servers: &mut Vec<ServerId>, others: &[ServerId]| {
        servers.extend(others);
        servers.sort();
        servers.dedup();
    };
    match (new, old) {
        (Fact::Crashes { servers, .. }, Fact::Crashes { servers: others, .. }) => add(servers, others),
        (
            Fact::Refuses { servers, candidate, why },
            Fact::Refuses { servers: others, candidate: same, why: reason },
        ) if (*candidate, *why) == (*same, *reason) => add(servers, others),
        (Fact::FollowersApply { servers, .. }, Fact::FollowersApply { servers: others, .. })
        | (Fact::CatchesUp { servers }, Fact::CatchesUp { servers: others }) => add(servers, others),
        (
            Fact::Deletes { servers, trades, has_led: false, .. },
            Fact::Deletes { servers: others, trades: same, has_led: false, is_late: false, .. },
        ) if trades == same => add(servers, others),
        (
            Fact::RefusesOldTerm { servers, sender, term },
            Fact::RefusesOldTerm { servers: others, sender: same, term: same_term },
        ) if (*sender, *term) == (*same, *same_term) => add(servers, others),
        // The rivals of one term share a line, and so do all further rounds of an election. Servers that are cut off
        // from the leader campaign for ever, so their rounds share a line after the question is answered.
        (
            Fact::Campaigns { term, is_again, .. },
            Fact::Campaigns { term: before, is_again: was_again, .. },
        ) => return term == before || is_again == was_again && (*is_again || is_settled),
        (Fact::PreVote { server } | Fact::Campaigns { server, by_timer: true, .. }, Fact::Event(line)) => {
            return line.kind == EventKind::TimeOut && line.server == Some(*server);
        }
        (Fact::Served { .. }, Fact::Served { .. }) => {}
        _ => return false,
    }
    true
}

fn is_election(fact: &Fact) -> bool {
    matches!(fact, Fact::PreVote { .. } | Fact::Campaigns { .. } | Fact::Wins { .. })
}

fn served(sim: &Sim) -> Fact {
    let answers = sim.clients().iter().filter_map(|client| client.requests.last()?.answer);
    let count = answers.filter(|answer| matches!(answer, Answer::Outcome(_))).count();
    Fact::Served { count: count as u32, of: sim.clients().len() as u32 }
}
