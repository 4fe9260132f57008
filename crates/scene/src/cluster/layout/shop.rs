//! Arranges the machines of lessons 1 and 2 around their queue.

use model::frame::{Frame, HostKind, Load};
use model::ids::ServerId;

use super::MachinePlacement;
use crate::graphics::geometry::{Point, Rect};

/// A longer queue is drawn as a crowd, because the individual figures would be too small.
const MAX_INDIVIDUALS: u32 = 200;

/// Up to this many users, requests hardly ever queue.
const LIGHT_LOAD_USERS: u32 = 10_000;

/// The arrangement of the stage, which depends on how long the queue is and where it forms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShopView {
    /// A close-up with one large customer, for a load so light that no queue forms.
    CloseUp,
    Line,
    /// A queue that reaches to the horizon.
    Endless,
    /// The queue is in front of the web servers.
    AtWebServers,
    /// The queue is between the web servers and the database.
    AtDatabase,
}

impl ShopView {
    pub fn of(frame: &Frame) -> Option<ShopView> {
        let load = frame.load.as_ref()?;
        let queue = |kind| frame.hosts.iter().filter(move |host| host.kind == kind).map(|host| host.queue);
        let is_down = is_closed(frame);
        Some(match load.web_servers {
            0 if load.waiting > MAX_INDIVIDUALS || is_down && !is_stable(load) => ShopView::Endless,
            0 if load.users <= LIGHT_LOAD_USERS && !is_down => ShopView::CloseUp,
            0 => ShopView::Line,
            _ if is_down || queue(HostKind::Database).sum::<u32>() > queue(HostKind::Web).sum() => {
                ShopView::AtDatabase
            }
            _ => ShopView::AtWebServers,
        })
    }
}

/// True if the last machine, which is the database or the only server, is down. No purchase can succeed
/// then.
pub fn is_closed(frame: &Frame) -> bool {
    frame.hosts.last().is_some_and(|host| !host.up)
}

/// True if the server can keep up with the load, so that the queue has a steady-state length.
pub fn is_stable(load: &Load) -> bool {
    load.service.as_ref().is_none_or(|service| load.users < service.users_max())
}

/// Positions the machines. `ids` is in frame order, with the database last.
pub fn place_machines(
    view: ShopView,
    area: Rect,
    is_portrait: bool,
    ids: &[ServerId],
) -> Vec<MachinePlacement> {
    let webs = ids.len() - 1;
    let position = |(nth, id): (usize, &ServerId)| {
        let along = (nth as f64 + 0.5) / webs.max(1) as f64;
        let (x, y, scale) = match (view, is_portrait) {
            (ShopView::CloseUp, true) => (0.24, 0.25, 1.6),
            (ShopView::CloseUp, false) => (0.16, 0.22, 2.1),
            (ShopView::Line, true) => (0.1, 0.14, 0.9),
            (ShopView::Line, false) => (0.07, 0.15, 1.2),
            (ShopView::Endless, true) => (0.5, 0.09, 0.62),
            (ShopView::Endless, false) => (0.5, 0.1, 0.9),
            (_, true) if nth == webs => (0.5, 0.14, 0.95),
            (ShopView::AtDatabase, true) => (along, 0.89, 0.72),
            (_, true) => (along, 0.47, 0.72),
            (_, false) if nth == webs => (0.92, 0.5, 1.25),
            (ShopView::AtDatabase, false) => (0.06, along, 0.95),
            (_, false) => (0.7, along, 0.95),
        };
        let (right, down) = (Point::new(1.0, 0.0), Point::new(0.0, 1.0));
        let line = match (view, is_portrait, nth == webs) {
            (ShopView::CloseUp | ShopView::Line, ..) | (ShopView::AtDatabase, false, false) => right,
            (ShopView::AtDatabase, true, false) => Point::new(0.0, -1.0),
            (ShopView::Endless, ..) | (_, true, _) => down,
            _ => Point::new(-1.0, 0.0),
        };
        MachinePlacement { id: *id, at: area.at(x, y), scale, queue_direction: line }
    };
    ids.iter().enumerate().map(position).collect()
}
