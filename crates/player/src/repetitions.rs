//! Remembers what the viewer has seen since the last action, so that the pacer can hurry through what only repeats it:
//! the later rounds of a crowd's purchases, or an election that fails again and again.

use model::frame::{EventKind, Frame, MessageKind, Packet};
use model::ids::{Endpoint, ServerId};

/// The first time shows what happens, and the second that it repeats.
const SHOWINGS: usize = 2;

/// Things that look alike to the viewer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sight {
    /// `None` stands for any customer.
    Message {
        kind: MessageKind,
        from: Option<ServerId>,
        to: Option<ServerId>,
    },
    Step {
        kind: EventKind,
        server: Option<ServerId>,
    },
    /// The name of the fact that describes the cluster between two steps.
    State(Option<&'static str>),
}

#[derive(Debug, Default)]
pub(super) struct Repetitions {
    /// The first showings of each sight, with the id of the message or the number of the event.
    shown: Vec<(Sight, u64)>,
}

impl Repetitions {
    pub(crate) fn forget(&mut self) {
        self.shown.clear();
    }

    /// Returns whether a message is a repetition.
    pub(crate) fn see_message(&mut self, packet: &Packet) -> bool {
        let server = |endpoint| if let Endpoint::Server(id) = endpoint { Some(id) } else { None };
        self.see(
            Sight::Message { kind: packet.kind, from: server(packet.from), to: server(packet.to) },
            packet.id,
        )
    }

    /// Returns whether the frame's sentence, which came with this event, is a repetition.
    pub(crate) fn see_sentence(&mut self, frame: &Frame, event_number: u64) -> bool {
        let sight = match &frame.step {
            Some(step) => Sight::Step { kind: step.line.kind, server: step.line.server },
            None => Sight::State(frame.headline.as_ref().map(|(fact, _)| fact.name())),
        };
        self.see(sight, event_number)
    }

    fn see(&mut self, sight: Sight, id: u64) -> bool {
        if self.shown.contains(&(sight, id)) {
            return false;
        }
        let is_repetition = self.shown.iter().filter(|(shown, _)| *shown == sight).count() >= SHOWINGS;
        if !is_repetition {
            self.shown.push((sight, id));
        }
        is_repetition
    }
}
