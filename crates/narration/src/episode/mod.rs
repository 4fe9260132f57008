//! Tells a run as an [`Episode`]: a question, lines, and a takeaway that answers the question.
//!
//! In free play, the press chooses the `question`, and what happens chooses the `lines`, by one `ranking`. A lesson's
//! run is a single episode that lists its own kinds of fact, and so is a counterexample.
//!
//! These decide, in this order, whether an event's fact appears as a line:
//!
//! 1. `presses.rs`: a press gets a line, and goes straight to stage 7. A lesson's commands are treated like other events.
//! 2. `as_late_arrival`, and then `follow_orders` and `catches_up` or, outside free play, `followers_apply`, supply,
//!    replace or drop the fact.
//! 3. `tell` drops whatever happens during a lesson's opening.
//! 4. `accounts.rs`: a change of an account that no line explains gets a line instead of the fact. Of the stages 5 to 7,
//!    only `own_story.rs` and the limit apply to it.
//! 5. `context.rs` drops what adds nothing to the earlier lines, and `own_story.rs` what is only a lesson's background.
//! 6. `is_listed` asks `ranking.rs` in free play. Otherwise it decides on some copies, timers and refused votes itself,
//!    and asks the [`Narration`] about the rest.
//! 7. `lines.rs` counts or drops a repetition, folds equal lines, and limits a long list.
//! 8. In `scene`, `text/episode/trimming.rs` gives each line its `Prominence`, by rank and by [`Episode::deciding_line`].
//! 9. A small layout hides some prominences, and `src/stage/fit_lines.rs` the least important lines that still do not fit.
//!
//! An episode depends only on the events so far, so seeking, undo and a shared link show the same one as
//! playing did. A line describes the moment of its event. The takeaway describes the present, so one that becomes false
//! is replaced.
//!
//! `tests/it/episodes.rs` presses at random, and checks each sentence against its frame. `tests/it/completeness.rs`
//! checks against the trace that nothing important is missing, and `tests/transcripts/` has the main paths' words.

mod accounts;
mod context;
mod extensions;
mod kinds;
mod lines;
mod orders;
mod own_story;
mod payments;
mod presses;
mod question;
mod ranking;
mod reads;
mod takeaway;

use model::command::Command;
use model::frame::{
    DETAILED_CLIENTS_MAX, Episode, EpisodeLine, EventKind, Fact, Line, Objection, Origin, Question, Rank,
    Reach,
};
use model::ids::{ClientId, RequestNumber, ServerId};
use model::time::Time;
use raft::{Note, ReadResult};
use simulation::order_tracker::OrderId;
use simulation::sim::{Answer, Cause, Detail, Sim, TraceEvent};

use super::ledger::Ledger;

pub use own_story::{Narration, goods_of};

const CHEOLSU: ClientId = ClientId::of_customer(1);

#[derive(Clone, Debug, Default)]
pub struct Episodes {
    episode: Episode,
    pressed_at: Time,
    /// The number of the event that brought the newest line or takeaway.
    since: u64,
    /// The number of the event that brought the newest takeaway.
    answered_by: u64,
    /// A server that was down when Cheolsu's request came.
    missed: Option<ServerId>,
    /// The order about which the question asks whether it is paid twice.
    repeated: Option<OrderId>,
    /// The orders that have got their reply since the question was asked.
    answered: Vec<OrderId>,
    /// Whether something has happened that the takeaway does not reflect yet.
    is_stale: bool,
    /// Whether the newest candidate's own timer has made it one.
    by_timer: bool,
    /// The servers whose timers the user has made fire, until the next election starts.
    timed_out: Vec<ServerId>,
    /// The value that was read since the press.
    read: Option<ReadResult>,
    /// Whether so many customers have ordered at once that single orders are not told.
    is_crowd: bool,
    /// The newest message that a command has delayed, while it is on its way.
    delayed: Option<u64>,
    accounts: accounts::Accounts,
    payments: payments::Payments,
    replies: orders::Replies,
    extensions: extensions::Extensions,
    subject: Option<Subject>,
}

/// What a run that is a single episode tells.
#[derive(Clone, Copy, Debug)]
struct Subject {
    narration: Narration,
    /// Otherwise it is a counterexample.
    is_lesson: bool,
    /// The end of the opening, which has no lines.
    opens: Time,
}

impl Episodes {
    /// The episode of a lesson's game, whose opening ends at `opens`. The default is free play.
    pub fn of_game(narration: Narration, opens: Time) -> Episodes {
        let subject = Subject { narration, is_lesson: true, opens };
        Episodes { subject: Some(subject), ..Episodes::default() }
    }

    /// What free play would tell from here on, for a "what if".
    pub fn as_free_play(&self) -> Episodes {
        if self.is_free_play() {
            return self.clone();
        }
        Episodes { accounts: self.accounts.clone(), is_crowd: self.is_crowd, ..Episodes::default() }
    }

    pub fn of_counterexample(self) -> Episodes {
        Episodes {
            subject: Some(Subject {
                narration: Narration::of(kinds::OF_COUNTEREXAMPLE),
                is_lesson: false,
                opens: Time::ZERO,
            }),
            ..self
        }
    }

    pub fn episode(&self, sim: &Sim, ledger: &Ledger) -> Episode {
        let suggestion =
            self.episode.takeaway.and_then(|takeaway| takeaway::suggestion(sim, ledger, takeaway));
        let question = self.subject.map_or(self.episode.question, |_| Question::Given);
        Episode { question, suggestion, decided_by: self.extensions.decided_by, ..self.episode.clone() }
    }

    pub fn since(&self) -> u64 {
        self.since
    }

    /// Like `since`, for a page that shows only the question and the answer. Of the lines, only a win counts.
    pub fn since_verdict(&self) -> u64 {
        let win = self.episode.lines.iter().rfind(|line| line.kind == EventKind::Leads);
        self.episode.asked_by.max(self.answered_by).max(win.map_or(0, |line| line.event_number))
    }

    pub fn lines(&self) -> &[EpisodeLine] {
        &self.episode.lines
    }

    pub fn is_settled(&self) -> bool {
        self.episode.takeaway.is_some()
    }

    /// Otherwise the run is a lesson or a counterexample.
    fn is_free_play(&self) -> bool {
        self.subject.is_none()
    }

    fn is_counterexample(&self) -> bool {
        self.subject.is_some_and(|subject| !subject.is_lesson)
    }

    /// Whether the current episode has a line for this event.
    pub fn tells(&self, event_number: u64) -> bool {
        self.episode.lines.iter().any(|line| line.event_number == event_number)
    }

    /// Call this after every event, with its fact and its line of the event list.
    pub fn see(
        &mut self,
        sim: &Sim,
        ledger: &Ledger,
        event: &TraceEvent,
        fact: Option<Fact>,
        line: Option<&Line>,
    ) {
        let press = match &event.cause {
            Cause::Command(command) => self.press(sim, command, event),
            _ => None,
        };
        self.remember(event);

        let fact = self.as_late_arrival(sim, event, fact);
        let fact = match self.subject {
            Some(_) => self.followers_apply(sim, event).or(fact),
            None => self.follow_orders(sim, ledger, event, fact).or_else(|| self.catches_up(sim, event)),
        };
        match (line, press, fact) {
            (Some(line), Some(origin), Some(fact)) => {
                let fact = self.as_press(sim, event, fact, line.kind);
                self.add(sim, EpisodeLine { origin, ..self.line_of(sim, event, fact, line) });
            }
            (Some(line), None, fact) => self.tell(sim, ledger, event, fact, line),
            _ => {}
        }

        if self.is_free_play() {
            self.extensions.see(sim, event);
            self.is_stale |= line.is_some() || !event.details.is_empty();
            self.update_takeaway(sim, ledger, event);
        }
    }

    /// Notes what later lines and the takeaway need to know of an event.
    fn remember(&mut self, event: &TraceEvent) {
        if let Cause::Command(Command::TimeOut { server }) = event.cause
            && !self.timed_out.contains(&server)
        {
            self.timed_out.push(server);
        }
        for detail in &event.details {
            match detail {
                Detail::Noted { server, note: Note::Campaigns { .. } } => {
                    self.episode.votes.retain(|vote| vote.0 != *server);
                    self.timed_out.clear();
                }
                &Detail::Noted { server, note: Note::CountsVote { from, is_pre_vote: false, .. } } => {
                    self.episode.votes.push((server, from))
                }
                &Detail::Learned { client, number, answer, from: Some(_), .. }
                    if answer != Answer::Accepted =>
                {
                    self.answered.push((client, number))
                }
                Detail::Saw { client, view, .. } if self.episode.question == Question::Read(*client) => {
                    self.read = Some(view.clone())
                }
                _ => {}
            }
        }
    }

    /// Replaces the event's fact if the history of an order says more.
    fn follow_orders(
        &mut self,
        sim: &Sim,
        ledger: &Ledger,
        event: &TraceEvent,
        fact: Option<Fact>,
    ) -> Option<Fact> {
        let landed_reply = self.replies.update(sim);
        if let Some(charge) = self.payments.see(ledger, event) {
            return Some(charge);
        }

        let mut fact = orders::repetition(sim, event).or(fact)?;
        match &mut fact {
            // The headline says this once more when the reply arrives.
            Fact::ChargesAgain { .. } => return None,
            Fact::LosesReply { number, .. } if let Some((_, lost)) = landed_reply => *number = lost.0,
            _ => self.withdraw_single_charge(ledger, &mut fact),
        }
        Some(fact)
    }

    /// A cache hit does not mean "charged once" if the purchase was also charged under another number.
    pub fn withdraw_single_charge(&self, ledger: &Ledger, fact: &mut Fact) {
        let is_overpaid =
            |client, number| self.payments.overpayment(ledger, (client, RequestNumber(number))).is_some();
        match *fact {
            Fact::FindsInCache { server, client, number } if is_overpaid(client, number) => {
                *fact = Fact::AnswersRetry { server, client, number };
            }
            Fact::Tells { client, number, ref mut is_cached, .. } if is_overpaid(client, number) => {
                *is_cached = false
            }
            _ => {}
        }
    }

    /// Gives an event a line if it has changed a customer's account, or if its fact is listed.
    fn tell(&mut self, sim: &Sim, ledger: &Ledger, event: &TraceEvent, fact: Option<Fact>, line: &Line) {
        let shows_accounts = sim.clients().len() <= DETAILED_CLIENTS_MAX;
        let difference = if shows_accounts { self.accounts.update(sim, ledger) } else { None };
        if self.subject.is_some_and(|subject| event.at < subject.opens) {
            return;
        }

        let reason = difference.as_ref().and_then(|it| self.reason_for(it, sim, event, fact.as_ref()));
        let fact = fact.and_then(|fact| self.in_context(sim, event, fact));
        let reason = reason.and_then(|reason| self.in_own_story(sim, reason));
        let fact = fact.and_then(|fact| self.in_own_story(sim, fact));
        if let Some(reason) = reason {
            let orders = difference.and_then(|it| self.orders_of_reason(&it, event, &reason));
            let line = self.line_of(sim, event, reason, line);
            self.since = event.number;
            self.push(sim, EpisodeLine { orders: orders.or(line.orders), ..line });
        } else if let Some(fact) = fact
            && self.is_listed(sim, event, &fact, line)
        {
            self.add(sim, self.line_of(sim, event, fact, line));
        }
    }

    fn in_own_story(&self, sim: &Sim, fact: Fact) -> Option<Fact> {
        match self.subject {
            Some(Subject { narration, is_lesson: true, .. }) => own_story::fit(narration, sim, fact),
            _ => Some(fact),
        }
    }

    fn line_of(&self, sim: &Sim, event: &TraceEvent, fact: Fact, listed: &Line) -> EpisodeLine {
        let kind = kinds::of_fact(&fact, listed.kind);
        let line = EpisodeLine::new(event.number, event.at, kind, fact);
        if !self.is_free_play() {
            let is_command = matches!(event.cause, Cause::Command(_));
            let origin = if is_command { Origin::Press } else { Origin::Cluster };
            return EpisodeLine {
                origin,
                orders: own_story::numbered(sim, &line.fact, &self.episode.lines),
                ..line
            };
        }
        let rank = ranking::rank(sim, event, &line.fact, kind, &self.episode.lines).unwrap_or(Rank::Other);
        EpisodeLine { rank, orders: orders::of_fact(sim, event, &line.fact), ..line }
    }

    fn is_listed(&self, sim: &Sim, event: &TraceEvent, fact: &Fact, line: &Line) -> bool {
        let kind = kinds::of_fact(fact, line.kind);
        if self.is_free_play() {
            return ranking::rank(sim, event, fact, kind, &self.episode.lines).is_some();
        }
        match *fact {
            // In a whole run, copying is news only if it must fail.
            Fact::Copies { reach, .. } if reach != Reach::TooFew => false,
            // Any lesson says why a timer that was made to fire starts no election.
            Fact::CannotCampaign { .. } => true,
            Fact::Refuses { candidate, .. } if self.timed_out.first() == Some(&candidate) => true,
            // Without its pre-vote, this would read as if the crashed leader had spoken again.
            Fact::Refuses { why: Objection::HasLeader(Some(leader)), .. } if !sim.is_up(leader) => false,
            _ => self.lists(kind),
        }
    }

    /// Whether the run is a lesson or a counterexample that is about this kind of fact.
    fn lists(&self, kind: EventKind) -> bool {
        self.subject.is_some_and(|subject| subject.narration.kinds.contains(&kind))
    }

    /// A new takeaway waits for an instant after the newest line, so that the two are not read at once. Once no
    /// server runs an election timer or leads, that instant may never come.
    fn update_takeaway(&mut self, sim: &Sim, ledger: &Ledger, event: &TraceEvent) {
        let is_silent = sim.nodes().all(|(id, node)| sim.server(id).paused || !node.may_campaign());
        if !self.is_stale || self.is_too_early(event) && !is_silent {
            return;
        }
        let takeaway = self.takeaway(sim, ledger);
        if std::mem::replace(&mut self.episode.takeaway, takeaway) != takeaway {
            (self.since, self.answered_by) = (event.number, event.number);
        }
        self.is_stale = false;
    }

    /// Whether the first takeaway would come before any line, or at the instant of the newest.
    fn is_too_early(&self, event: &TraceEvent) -> bool {
        !self.is_settled() && self.episode.lines.last().is_none_or(|line| line.at == event.at)
    }
}
