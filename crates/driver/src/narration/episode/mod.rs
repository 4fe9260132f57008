//! Tells what has followed the last press as an [`Episode`]. The press chooses the question, `facts` turns
//! steps into lines, and `takeaway` decides whether the question is settled. A lesson's run is one episode,
//! and the module `lesson` chooses its lines.
//!
//! An episode depends only on the events so far, so seeking, undo and a shared link show the same one as
//! playing did.

mod kinds;
mod lines;
mod takeaway;

use model::command::Command;
use model::frame::{
    Chip, EPISODE_LINES_MAX, Episode, EpisodeLine, Fact, HeadlineKind, Line, Question, Role, Takeaway,
};
use model::ids::{ClientId, ServerId};
use model::shop::Item;
use model::time::Time;
use model::wire::Start;
use raft::shop::Trade;
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

use super::ledger::Ledger;
use kinds::Subject;

const CHEOLSU: ClientId = ClientId::of_customer(1);

#[derive(Clone, Debug, Default)]
pub struct Episodes {
    episode: Episode,
    pressed_at: Time,
    /// The number of the event that brought the newest line or takeaway.
    since: u64,
    /// A server that was down when Cheolsu's request came.
    missed: Option<ServerId>,
    /// Whether Cheolsu has got a reply since the press.
    has_reply: bool,
    /// The worst that has happened to a customer since the press.
    harm: Option<Takeaway>,
    /// Whether something has happened that the takeaway does not reflect yet.
    is_stale: bool,
    /// The servers that led before the current event.
    leaders: Vec<ServerId>,
    subject: Option<Subject>,
}

impl Episodes {
    /// `sim` is the simulation at time zero.
    pub fn of(start: &Start, sim: &Sim) -> Option<Episodes> {
        let subject = match start.lesson {
            Some(lesson) => Some(Subject::of(lesson, start.part, sim)?),
            None => None,
        };
        let leaders = sim.leaders().map(|(id, _)| id).collect();
        Some(Episodes { subject, leaders, ..Episodes::default() })
    }

    pub fn episode(&self, sim: &Sim, ledger: &Ledger) -> Episode {
        let suggestion =
            self.episode.takeaway.and_then(|takeaway| takeaway::suggestion(sim, ledger, takeaway));
        Episode { suggestion, ..self.episode.clone() }
    }

    pub fn since(&self) -> u64 {
        self.since
    }

    pub fn is_settled(&self) -> bool {
        self.episode.takeaway.is_some()
    }

    /// Whether the current episode has a line for this event.
    pub fn tells(&self, event_number: u64) -> bool {
        self.episode.lines.iter().any(|line| line.event_number == event_number)
    }

    /// Call this after every event, with its line, and with its headline if it is a step of the Story view.
    pub fn see(
        &mut self,
        sim: &Sim,
        ledger: &Ledger,
        event: &TraceEvent,
        told: Option<&HeadlineKind>,
        line: Option<&Line>,
    ) {
        match (&self.subject, line) {
            (None, _) => self.see_in_free_play(sim, ledger, event, told, line),
            (Some(_), Some(line)) => self.see_in_lesson(sim, event, told, line),
            (Some(_), None) => (),
        }
        self.leaders.clear();
        self.leaders.extend(sim.leaders().map(|(id, _)| id));
    }

    fn see_in_free_play(
        &mut self,
        sim: &Sim,
        ledger: &Ledger,
        event: &TraceEvent,
        told: Option<&HeadlineKind>,
        line: Option<&Line>,
    ) {
        if let Cause::Command(command) = &event.cause {
            let question = self.question(sim, command, told);
            // A press may come with a setting, and a run with the commands that start it.
            let is_setup = matches!(command, Command::Option { .. }) || event.at == Time::ZERO;
            if question == Question::Other && is_setup && event.at == self.pressed_at {
                self.is_stale = true;
                return self.update_takeaway(sim, ledger, event);
            }
            // A new condition of the sandbox comes with a purchase that shows its effect.
            let is_one_press = self.episode.question == Question::Other && event.at == self.pressed_at;
            let Episode { has_named_cache, mut lines, .. } = std::mem::take(&mut self.episode);
            lines.retain(|_| is_one_press && question == Question::Order);
            let episode = Episode { question, lines, has_named_cache, ..Episode::default() };
            *self = Episodes { episode, pressed_at: event.at, since: event.number, ..Episodes::default() };
        }
        self.has_reply |= event
            .details
            .iter()
            .any(|detail| matches!(detail, Detail::Learned { client: CHEOLSU, from: Some(_), .. }));
        let fact = line
            .and_then(|line| self.stepping_down(sim, line).or_else(|| self.fact(sim, event, told?, line)));
        if let Some(fact) = fact {
            self.add(sim, event, fact);
        }
        self.is_stale |= self.since == event.number || !event.details.is_empty();
        self.update_takeaway(sim, ledger, event);
    }

    fn question(&self, sim: &Sim, command: &Command, told: Option<&HeadlineKind>) -> Question {
        let newest = sim.clients().first().and_then(|cheolsu| cheolsu.requests.last());
        let is_purchase = newest.is_some_and(|request| matches!(request.trade, Trade::Buy(_)));
        let is_first = newest.is_some_and(|request| request.number.0 == 1);
        match *command {
            Command::Buy { client: CHEOLSU, item: Item::LegendarySword, count: None | Some(1), .. } => {
                if is_first {
                    Question::Arrival
                } else {
                    Question::Order
                }
            }
            Command::Retry { client: CHEOLSU } if is_purchase => Question::Retry,
            Command::CrashLeader => Question::Takeover,
            Command::Crash { .. } | Command::Restart { .. }
                if sim.leader().is_none() || matches!(told, Some(HeadlineKind::LeaderCrashed { .. })) =>
            {
                Question::Takeover
            }
            Command::Crash { .. } => Question::FollowerCrash,
            Command::Restart { server } if sim.node(server).is_some() => Question::Return(server),
            Command::Partition { ref groups, .. } if groups.len() > 1 => Question::Split,
            Command::HealAll => Question::Heal,
            _ => Question::Other,
        }
    }

    fn add(&mut self, sim: &Sim, event: &TraceEvent, fact: Fact) {
        let Episode { lines, has_named_cache, .. } = &mut self.episode;
        *has_named_cache |= matches!(fact, Fact::FindsInCache { .. });
        lines.retain(|line| !lines::replaces(&fact, &line.fact));
        if lines.len() == EPISODE_LINES_MAX {
            // The first line is the press, which stays.
            let least = (1..lines.len()).min_by_key(|nth| lines::importance(&lines[*nth].fact));
            lines.remove(least.expect("an episode has several lines"));
        }
        lines.push(line_of(sim, event, fact));
        self.since = event.number;
    }

    /// A new takeaway waits for an instant after the newest line, so that the two are not read at once.
    fn update_takeaway(&mut self, sim: &Sim, ledger: &Ledger, event: &TraceEvent) {
        let is_early = !self.is_settled() && self.episode.lines.last().is_none_or(|line| line.at == event.at);
        if !self.is_stale || is_early {
            return;
        }
        let takeaway = self.takeaway(sim, ledger);
        if std::mem::replace(&mut self.episode.takeaway, takeaway) != takeaway {
            self.since = event.number;
        }
        self.is_stale = false;
    }
}

fn line_of(sim: &Sim, event: &TraceEvent, fact: Fact) -> EpisodeLine {
    let chip = |(server, _)| match sim.node(server) {
        Some(node) => Chip { server, role: super::frame::role(node.role()), term: node.term().0 },
        None => Chip { server, role: Role::Down, term: 0 },
    };
    EpisodeLine { event_number: event.number, at: event.at, fact, chips: sim.servers().map(chip).collect() }
}
