//! Adds facts to an episode. No line is dropped, but a repetition joins the line that has said it before.

use model::frame::{Chip, DETAILED_CLIENTS_MAX, EpisodeLine, EventKind, Fact, Question, Role};
use model::ids::{Index, ServerId};
use model::time::Span;
use simulation::sim::{Answer, Cause, Sim, TraceEvent};

use super::{CHEOLSU, Episodes};
use crate::narration::frame::role;
use crate::narration::steps::routine::concerns_one_customer;

/// In a lesson, lines that are closer than this appear together.
const SAME_MOMENT: Span = Span::from_ms(20);

/// From this many lines on, each kind has one more, which shows its newest fact.
const LONG_LIST: usize = 30;

/// The kind under which questions and lessons list a fact. It is usually that of the event's line.
pub fn kind_of(fact: &Fact, of_line: EventKind) -> EventKind {
    match fact {
        Fact::Copies { .. } => EventKind::Appends,
        Fact::Commits { .. } | Fact::ChargesAgain { .. } => EventKind::Commits,
        Fact::LosesReply { .. } => EventKind::Drop,
        Fact::FindsInCache { .. } => EventKind::AnswersFromCache,
        Fact::CatchesUp { .. } => EventKind::CatchesUp,
        Fact::Deletes { .. } => EventKind::Truncates,
        Fact::Campaigns { .. } | Fact::SplitVote => EventKind::Campaigns,
        Fact::Detour { .. } => EventKind::Redirects,
        _ => of_line,
    }
}

impl Episodes {
    /// Fits a fact to the lines before it. `None` if it adds nothing to them.
    pub(super) fn in_context(&mut self, sim: &Sim, mut fact: Fact) -> Option<Fact> {
        match fact {
            Fact::Tells { .. } if sim.clients().len() > DETAILED_CLIENTS_MAX => return served(sim),
            _ if self.is_crowd && concerns_one_customer(&fact) => return None,
            // Cheolsu's way round a server that is down takes one line.
            Fact::RequestLost { client, server }
                if client == CHEOLSU && !sim.is_up(server) && self.lists(EventKind::Redirects) =>
            {
                self.missed.get_or_insert(server);
            }
            Fact::Redirects { leader: Some(leader), .. } | Fact::Retries { server: leader, .. }
                if let Some(down) = self.missed.filter(|it| !sim.is_up(*it)) =>
            {
                return (sim.leader() == Some(leader)).then_some(Fact::Detour { down, leader });
            }
            Fact::Redirects { leader: None, .. } => return None,
            // The line says "it", which is the newest order of the customer in question.
            Fact::Commits { leader, index, .. } => {
                let (client, number) = sim.node(leader)?.log().get(Index(index))?.payload.request()?;
                super::takeaway::newest_request(sim, client).filter(|newest| newest.number == number)?;
                let asker = match self.episode.question {
                    _ if self.subject.is_some() => client,
                    Question::Arrival | Question::Order | Question::Retry => CHEOLSU,
                    Question::Request(asker) => asker,
                    _ => client,
                };
                return (asker == client).then_some(fact);
            }
            Fact::PreVote { .. } if self.has(is_election) => return None,
            // A candidate asks for votes only once its own is on disk.
            Fact::Campaigns { server, by_timer, .. } if sim.node(server)?.votes().is_empty() => {
                self.by_timer = by_timer;
                return None;
            }
            Fact::Campaigns { term, ref mut is_again, ref mut by_timer, .. } => {
                // A lesson leaves out the pre-vote that the timer has started.
                *by_timer |= self.by_timer || self.subject.is_some();
                let previous =
                    self.episode.lines.iter().map(|line| &line.fact).rfind(|fact| is_election(fact));
                *is_again = sim.leader().is_none()
                    && matches!(previous, Some(&Fact::Campaigns { term: before, is_again, .. }) if before < term || is_again);
            }
            _ => {}
        }
        Some(fact)
    }

    pub(super) fn add(&mut self, sim: &Sim, event: &TraceEvent, mut fact: Fact, kind: EventKind) {
        use EventKind::*;
        let is_action = matches!(event.cause, Cause::Command(_));
        let is_told_once = matches!(
            kind,
            KnowsRequest
                | LearnsCommitIndex
                | OverwritesInPlace
                | SendsAgain
                | TriesAgain
                | AsksViewAgain
                | Votes
        ) && !matches!(fact, Fact::Retries { server, .. } if sim.leader() == Some(server));
        let lines = &mut self.episode.lines;
        let is_known = |old: &EpisodeLine| {
            is_told_once && old.kind == kind || old.at >= self.pressed_at && says_the_same(&old.fact, &fact)
        };
        if !is_action && lines.iter().any(is_known) {
            return;
        }
        let is_soon = lines.last().is_some_and(|last| event.at.since(last.at) <= SAME_MOMENT);
        // Nothing joins a line from before the press, or from before the newest leader.
        let first = lines.iter().rposition(|old| matches!(old.fact, Fact::Wins { .. })).unwrap_or(0);
        let joined = (first..lines.len())
            .rfind(|nth| lines[*nth].at >= self.pressed_at && join(&mut fact, &lines[*nth].fact));
        if joined.is_some_and(|nth| lines[nth].fact == fact) {
            return;
        }
        // One more name in a line needs no time to be read.
        let is_addition = joined.is_some()
            && !matches!(fact, Fact::PreVote { .. } | Fact::Campaigns { .. } | Fact::Served { .. });
        if !(is_addition || is_soon && self.subject.is_some()) {
            self.since = event.number;
        }
        if let Some(nth) = joined.or_else(|| (LONG_LIST..lines.len()).find(|nth| lines[*nth].kind == kind)) {
            lines.remove(nth);
        }
        let chip = |(server, _)| match sim.node(server) {
            Some(node) => Chip { server, role: role(node.role()), term: node.term().0 },
            None => Chip { server, role: Role::Down, term: 0 },
        };
        self.episode.has_named_cache |= matches!(fact, Fact::FindsInCache { .. });
        lines.push(EpisodeLine {
            event_number: event.number,
            at: event.at,
            kind,
            fact,
            chips: sim.servers().map(chip).collect(),
        });
    }

    pub(super) fn has(&self, is_match: impl Fn(&Fact) -> bool) -> bool {
        self.episode.lines.iter().any(|line| is_match(&line.fact))
    }

    /// Whether a lesson's run has so far had the same lines as another.
    pub fn repeats(&self, before: &Episodes) -> bool {
        let (now, before) = (&self.episode.lines, &before.episode.lines);
        self.subject.is_some()
            && (1..=before.len()).contains(&now.len())
            && now.iter().zip(before).all(|(one, other)| says_the_same(&one.fact, &other.fact))
    }
}

fn says_the_same(one: &Fact, other: &Fact) -> bool {
    match (one, other) {
        (Fact::Event(one), Fact::Event(other)) => (one.kind, &one.args) == (other.kind, &other.args),
        _ => one == other,
    }
}

/// Makes `new` say what `old` says too. Returns false if they need a line each.
fn join(new: &mut Fact, old: &Fact) -> bool {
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
        (
            Fact::CatchesUp { servers, first, last },
            Fact::CatchesUp { servers: others, first: from, last: to },
        )
        | (
            Fact::Deletes { servers, first, last, has_led: false, .. },
            Fact::Deletes { servers: others, first: from, last: to, has_led: false, .. },
        ) if (*first, *last) == (*from, *to) => add(servers, others),
        (
            Fact::CatchesUp { servers, first, .. },
            Fact::CatchesUp { servers: others, first: from, last: to },
        ) if servers == others && *first == to + 1 => *first = *from,
        // The rivals of one term share a line, and so do all further rounds of an election.
        (
            Fact::Campaigns { term, is_again, .. },
            Fact::Campaigns { term: before, is_again: was_again, .. },
        ) => return term == before || *is_again && *was_again,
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

/// A crowd is counted in quarters.
fn served(sim: &Sim) -> Option<Fact> {
    let answers = sim.clients().iter().filter_map(|client| client.requests.last()?.answer);
    let (count, of) =
        (answers.filter(|answer| matches!(answer, Answer::Outcome(_))).count(), sim.clients().len());
    count.is_multiple_of(of.div_ceil(4)).then_some(Fact::Served { count: count as u32, of: of as u32 })
}
