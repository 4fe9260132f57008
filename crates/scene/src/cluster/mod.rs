//! The parts of the picture that the Story view and the Raft view share: servers, customers, messages and
//! their motion. Each view assembles them into a [`Scene`](crate::Scene), which `paint/` turns into shapes.

mod account_view;
pub(crate) mod barriers;
pub mod bubble;
pub(crate) mod clock_badges;
pub(crate) mod coasts;
pub mod customer;
pub(crate) mod floor;
pub mod labels;
pub mod layout;
pub mod majority;
pub mod message;
pub mod motion;
mod network;
pub mod partition;
pub(crate) mod request_arrows;
mod scissors;
mod server;
pub mod server_paint;
mod speech;
pub mod stopwatch;
pub mod symbol_key;
pub(crate) mod term_tag;
pub(crate) mod twins;

pub use account_view::ViewShape;
pub use floor::{Floor, floors};
pub use network::{LinkKind, LinkShape, PacketShape, links};
pub(crate) use network::{LinkStyle, packet_path, packet_shape, smooth_path, styled_links, travelled_part};
pub use scissors::Scissors;
pub(crate) use server::server_shape;
pub use server::{Face, Gaze, ServerShape};
pub use speech::Speech;

#[cfg(test)]
pub(crate) mod tests;
