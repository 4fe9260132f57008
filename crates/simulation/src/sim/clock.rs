//! A server's clock, which may run fast or slow. The server reads the time from it, and its timers follow
//! it. The clock keeps running while the process is paused or down.

use model::clock::ClockRate;
use model::command::Refusal;
use model::ids::ServerId;
use model::time::{Span, Time};

use super::Sim;
use super::event_queue::Scheduled;

/// A clock shows the simulated time until its rate is changed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Clock(Option<RateChange>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct RateChange {
    at: Time,
    /// The time that the clock showed then.
    reading: Time,
    rate: ClockRate,
}

impl Clock {
    pub fn rate(self) -> ClockRate {
        self.0.map_or(ClockRate::EXACT, |change| change.rate)
    }

    /// The time that this clock shows at the simulated time `now`.
    pub fn reading(self, now: Time) -> Time {
        self.0.map_or(now, |change| change.reading + change.rate.measure(now.since(change.at)))
    }

    /// Changes the rate. The reading does not jump.
    pub(super) fn set_rate(&mut self, now: Time, rate: ClockRate) {
        if rate != self.rate() {
            self.0 = Some(RateChange { at: now, reading: self.reading(now), rate });
        }
    }
}

impl Sim {
    /// The time left on a server's lease, by its own clock. `None` if it holds none.
    pub fn lease_left(&self, id: ServerId) -> Option<Span> {
        self.node(id)?.lease_left(self.server(id).clock.reading(self.now))
    }

    /// Changes the rate of a server's clock. Its running timers finish at the new rate.
    pub(super) fn set_clock_rate(&mut self, id: ServerId, percent: u32) -> Result<(), Refusal> {
        self.check_server(id)?;
        let rate = ClockRate::from_percent(percent).ok_or(Refusal::BadMessage)?;
        let server = &mut self.servers[usize::from(id.index())];
        let before = u64::from(server.clock.rate().percent());
        server.clock.set_rate(self.now, rate);
        for (kind, timer) in server.timers.iter_mut().filter(|(_, timer)| timer.slot.due > self.now) {
            let left = (timer.slot.due.since(self.now).us() * before).div_ceil(percent.into());
            self.event_queue.cancel(timer.slot);
            timer.slot = self.event_queue.add(self.now + Span::from_us(left), Scheduled::Timer(id, *kind));
        }
        Ok(())
    }
}
