//! Chooses the lines of a lesson or an incident. Each names the kinds of event that it is about.

use model::command::Command;
use model::frame::{DETAILED_CLIENTS_MAX, EPISODE_LINES_MAX, EventKind, Fact, HeadlineKind, Line};
use model::ids::ServerId;
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::Part;
use raft::{ChangeRefusal, Note, VoteRefusal};
use simulation::sim::{Answer, Cause, Detail, Sim, TraceEvent};

use super::{Episodes, line_of, lines};
use crate::lesson::{Lesson, resolve};
use crate::narration::event_list::has_note;

/// Lines that are closer than this appear together.
const SAME_MOMENT: Span = Span::from_ms(20);

/// A lesson ends long before it has had this many lines.
const REMEMBERED_MAX: usize = 64;

#[derive(Clone, Debug)]
pub(super) struct Subject {
    /// The most important first.
    kinds: &'static [EventKind],
    /// The end of the game's opening, which has no lines.
    opens: Time,
    /// All lines so far.
    told: Vec<(EventKind, Fact)>,
    /// The kind of each line that is shown.
    shown: Vec<EventKind>,
}

impl Subject {
    pub(super) fn of(lesson: LessonId, part: Part, sim: &Sim) -> Option<Subject> {
        let game = Lesson::of(lesson).game_of(part).filter(|_| sim.machines().is_none())?;
        let opens = resolve(sim.clone(), (game.opening)()).opens;
        Some(Subject { kinds: kinds(lesson, part), opens, told: Vec::new(), shown: Vec::new() })
    }

    fn rank(&self, kind: EventKind) -> Option<usize> {
        self.kinds.iter().position(|it| *it == kind)
    }

    /// Whether the line would only say again what another server has done, or the same one before.
    fn has_told(&self, line: &Line) -> bool {
        use EventKind::*;
        let mut same = self.told.iter().filter(|(kind, _)| *kind == line.kind);
        match line.kind {
            RefusesVote | Truncates => {
                same.any(|(_, it)| matches!(it, Fact::Event(it) if it.text == line.text))
            }
            Cut => {
                self.told.iter().rfind(|(kind, _)| matches!(kind, Cut | Heal)).is_some_and(|it| it.0 == Cut)
            }
            KnowsRequest | LearnsCommitIndex | OverwritesInPlace | Redirects | StartsPreVote | TriesAgain
            | Votes => same.next().is_some(),
            _ => false,
        }
    }
}

#[rustfmt::skip]
fn kinds(lesson: LessonId, part: Part) -> &'static [EventKind] {
    use EventKind::*;
    match lesson {
        LessonId::SingleServer | LessonId::StatelessWebServers => &[],
        LessonId::WriteAheadLog => &[Complete, Recovers, Crash, Start, Applies, OverwritesInPlace, Learns, Buy],
        LessonId::LeaderAndFollowers => &[Learns, Redirects, Buy],
        LessonId::Heartbeat => &[Leads, Votes, RefusesVote, Campaigns, Crash],
        LessonId::GenerationClock => &[StepsDown, Learns, HealAll, Appends, Truncates],
        LessonId::MajorityQuorum => &[Leads, RefusesVote, DeclareFinal, Crash, GivesUp, Learns],
        LessonId::HighWaterMark => &[Leads, DeclareFinal, LearnsCommitIndex, Crash],
        LessonId::UpdateQueue if part == Part::SecondGame => &[Learns, Burst, Crash, Leads],
        LessonId::UpdateQueue => &[Learns, DecidesBeforeWriting, Queues, Buy],
        LessonId::IdempotentReceiver => &[AnswersFromCache, Commits, Leads, Crash, Drop, Retry, TriesAgain],
        LessonId::Boss => &[Leads, Truncates, Votes, Learns, RefusesVote, Restart, Crash],
        LessonId::NewMachines => &[GivesUp, Crash, SwitchedOff, ChangesMembers, Leads],
        LessonId::StaleReads => &[Sees, ConfirmsLead, ClockRate, Learns, ViewStock, Leads, Partition],
        LessonId::Cloudflare2020 => &[StepsDown, RefusesVote, StartsPreVote, Learns, GivesUp, Campaigns, Heal, Cut],
        LessonId::GitHub2018 => &[Learns, Truncates, StepsDown, Leads, HealAll, Partition],
        LessonId::Zeebe5356 => &[Votes, RefusesVote, Leads, Campaigns, Learns, Cut],
        LessonId::KafkaKip101 => &[Truncates, Leads, Learns, RefusesVote, Partition],
        LessonId::Etcd35 => &[Sees, OverwritesInPlace, Crash, Commits, Restart, Buy],
        LessonId::MongoDbW1 => &[Truncates, Learns, Commits, Appends, Leads, HealAll, Partition],
        LessonId::RobustIrc2022 => &[StepsDown, GivesUp, SlowDisk, Leads, KnowsRequest, Learns, Buy],
        LessonId::NuRaft185 => &[RefusesToStart, Damage, Truncates, Leads, Learns, Restart, Crash, Partition],
        LessonId::Raft2015 => &[RemoveServer, Truncates, Commits, Leads, ChangesMembers],
    }
}

impl Episodes {
    /// Whether a lesson's run has so far had the same lines as another.
    pub fn repeats(&self, before: &Episodes) -> bool {
        let (Some(now), Some(before)) = (&self.subject, &before.subject) else { return false };
        let is_same = |((_, one), (_, other)): (&(_, Fact), &(_, Fact))| match (one, other) {
            (Fact::Event(one), Fact::Event(other)) => (&one.text, &one.args) == (&other.text, &other.args),
            _ => one == other,
        };
        (1..=before.told.len()).contains(&now.told.len()) && now.told.iter().zip(&before.told).all(is_same)
    }

    pub(super) fn see_in_lesson(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        told: Option<&HeadlineKind>,
        line: &Line,
    ) {
        let is_due =
            |it: &Subject| event.at >= it.opens && it.rank(line.kind).is_some() && !it.has_told(line);
        let fact =
            self.subject.as_ref().is_some_and(is_due).then(|| self.lesson_fact(sim, event, told, line));
        let (Some(fact), Some(subject)) = (fact.flatten(), &mut self.subject) else { return };
        let lines = &mut self.episode.lines;
        if lines.last().is_none_or(|last| event.at.since(last.at) > SAME_MOMENT) {
            self.since = event.number;
        }
        let replaced = match fact {
            Fact::CrashTogether { .. } => lines.len().checked_sub(1),
            _ => lines.iter().position(|old| lines::replaces(&fact, &old.fact)),
        };
        let least = || (0..lines.len()).rev().max_by_key(|nth| subject.rank(subject.shown[*nth]));
        if let Some(nth) = replaced.or_else(|| least().filter(|_| lines.len() == EPISODE_LINES_MAX)) {
            lines.remove(nth);
            subject.shown.remove(nth);
        }
        subject.shown.push(line.kind);
        subject.told.push((line.kind, fact.clone()));
        subject.told.truncate(REMEMBERED_MAX);
        lines.push(line_of(sim, event, fact));
    }

    fn lesson_fact(
        &self,
        sim: &Sim,
        event: &TraceEvent,
        told: Option<&HeadlineKind>,
        line: &Line,
    ) -> Option<Fact> {
        let as_event = || Some(Fact::Event(Box::new(line.clone())));
        match (line.kind, told) {
            (EventKind::Leads, Some(HeadlineKind::SaleLost { .. })) => {
                Some(Fact::WinsWithoutSale { leader: line.server? })
            }
            (EventKind::Leads, _) => lines::win(sim, event),
            (EventKind::Campaigns, _) => self.campaign(sim, event, line.server?),
            (EventKind::StartsPreVote, _) => Some(Fact::PreVote { server: line.server? }),
            (EventKind::StepsDown, _) => self.stepping_down(sim, line),
            (EventKind::Votes, _) => remarkable_vote(event),
            (EventKind::RefusesVote, _) => {
                let is_late =
                    |note: &Note| matches!(note, Note::RefusesVote { why: VoteRefusal::OldTerm, .. });
                as_event().filter(|_| !has_note(&event.details, is_late))
            }
            (EventKind::Appends, Some(&HeadlineKind::Copying { leader })) => {
                lines::copies(sim, leader).filter(|fact| matches!(fact, Fact::CannotCopy { .. }))
            }
            (
                EventKind::Commits | EventKind::DeclareFinal,
                Some(&HeadlineKind::Sold { leader, have, of, .. }),
            ) => Some(Fact::CommitsWith { leader, have, of }),
            (_, Some(&HeadlineKind::FromCache { server, number, .. })) => {
                Some(Fact::FindsInCache { server, number })
            }
            (EventKind::Commits, Some(HeadlineKind::PaidTwice { .. })) => Some(Fact::ChargesAgain),
            (EventKind::Applies, _) if line.text.ends_with("memory") => as_event(),
            (EventKind::Appends | EventKind::Commits | EventKind::Applies, _) => None,
            (EventKind::Learns, _) => reply(sim, event),
            (EventKind::Crash, _) => Some(self.crash(event.at, line.server?)),
            (EventKind::Restart, _) => Some(Fact::Restarts { server: line.server? }),
            (EventKind::RemoveServer, _) => postponed_change(event).or_else(as_event),
            (EventKind::Drop, _) => Some(Fact::LosesReply),
            _ if let Cause::Command(Command::Partition { groups, .. }) = &event.cause => {
                lines::cut_off(groups).or_else(as_event)
            }
            _ => as_event(),
        }
    }

    fn crash(&self, at: Time, server: ServerId) -> Fact {
        let mut servers = match self.episode.lines.last().filter(|last| last.at == at).map(|last| &last.fact)
        {
            Some(&Fact::Crashes { server, .. }) => vec![server],
            Some(Fact::CrashTogether { servers }) => servers.clone(),
            _ => return Fact::Crashes { server, has_led: false },
        };
        servers.push(server);
        servers.sort();
        Fact::CrashTogether { servers }
    }
}

fn remarkable_vote(event: &TraceEvent) -> Option<Fact> {
    event.details.iter().find_map(|detail| {
        let Detail::Noted { server, note: Note::Votes { candidate, earlier, mine, theirs, .. } } = *detail
        else {
            return None;
        };
        match earlier.is_some_and(|earlier| earlier != candidate) {
            true => Some(Fact::VotesTwice { server, candidate }),
            false => (theirs.term > mine.term).then_some(Fact::VotesForNewer { server, candidate }),
        }
    })
}

fn postponed_change(event: &TraceEvent) -> Option<Fact> {
    event.details.iter().find_map(|detail| match *detail {
        Detail::Noted { server, note: Note::RefusesChange { why: ChangeRefusal::NothingCommittedYet } } => {
            Some(Fact::PostponesChange { leader: server })
        }
        _ => None,
    })
}

/// A crowd is counted in quarters.
fn reply(sim: &Sim, event: &TraceEvent) -> Option<Fact> {
    let (client, server, answer) = event.details.iter().find_map(|detail| match *detail {
        Detail::Learned { client, from, answer: answer @ Answer::Outcome(_), .. } => {
            Some((client, from?, answer))
        }
        _ => None,
    })?;
    let of = sim.clients().len();
    if of <= DETAILED_CLIENTS_MAX {
        return Some(Fact::Tells { server, client, answer: crate::narration::frame::answer(answer) });
    }
    let answers = sim.clients().iter().filter_map(|client| client.requests.last()?.answer);
    let count = answers.filter(|answer| matches!(answer, Answer::Outcome(_))).count();
    count.is_multiple_of(of.div_ceil(4)).then_some(Fact::Served { count: count as u32, of: of as u32 })
}
