//! Waits on a screen as a visitor does.

use model::frame::{Frame, Takeaway};
use player::Action;

use super::screen::Screen;

/// A visitor gives up on an answer after this long.
const PATIENCE_MS: f64 = 90_000.0;

impl Screen {
    pub fn wait_ms(&mut self, ms: f64) {
        let end_ms = self.now_ms + ms;
        while self.now_ms < end_ms {
            self.tick();
        }
    }

    /// Plays until the answer has stood for ten seconds, because it can change, and lines can still arrive.
    pub fn read_answer(&mut self) {
        self.press(Action::Play);
        let limit_ms = self.now_ms + PATIENCE_MS;
        let mut open_at_ms = self.now_ms;
        while self.now_ms < limit_ms.min(open_at_ms + 10_000.0) {
            self.tick();
            if !is_answered(&self.frame) || is_selling(&self.frame) {
                open_at_ms = self.now_ms;
            }
        }
    }
}

pub fn is_answered(frame: &Frame) -> bool {
    frame.episode.as_ref().is_some_and(|episode| episode.takeaway.is_some())
}

/// Whether a customer waits for a shop that can still answer.
fn is_selling(frame: &Frame) -> bool {
    let is_stuck = frame.episode.as_ref().is_some_and(|it| matches!(it.takeaway, Some(Takeaway::Stuck(_))));
    !is_stuck && frame.clients.iter().flat_map(|client| &client.requests).any(|request| request.waiting)
}
