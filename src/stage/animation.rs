//! Animates the moving parts of the picture, messages and election timers, using a fixed pool of
//! reusable SVG elements.
//!
//! The player redraws them on every animation frame, so they are kept outside the reactive graph. Moving
//! a message writes only its `transform`, and the number of elements never changes.

use leptos::web_sys::{Element, Node};

use crate::widgets::shapes::{element, repaint};
use model::frame::PACKETS_MAX;
use model::ids::{SERVERS_MAX, ServerId};
use model::time::Time;
use model::words::{Args, Words};
use scene::graphics::geometry::Point;
use scene::graphics::shape::{Shape, translate};
use scene::stage::motion::{PacketPosition, packet_position};
use scene::stage::motion::{shown_time_left, still_position};
use scene::stage::{PacketShape, Scene, ServerShape, message, paint};
use scene::text::labels;

/// Hit testing also checks where a message was this many microseconds ago, to allow for the user's
/// reaction time.
const REACTION_US: i64 = 50_000;

pub struct AnimationPool {
    packets: Vec<PacketSlot>,
    timers: Vec<TimerSlot>,
    /// The simulated time that is currently drawn.
    now: Time,
    /// With reduced motion, messages stay halfway and timers advance in a few steps.
    reduced_motion: bool,
}

impl AnimationPool {
    /// Creates all elements in their layers. Returns `None` if a DOM call fails.
    pub fn new([timers, packets, list]: &[Element; 3], reduced_motion: bool) -> Option<AnimationPool> {
        let packets = (0..PACKETS_MAX).map(|_| PacketSlot::new(packets, list)).collect::<Option<_>>()?;
        let timers = (0..SERVERS_MAX).map(|_| TimerSlot::new(timers)).collect::<Option<_>>()?;
        Some(AnimationPool { packets, timers, now: Time::ZERO, reduced_motion })
    }

    /// Assigns the messages and timers of the scene to the elements.
    pub fn show(&mut self, scene: Option<&Scene>, words: &Words) {
        let packets: &[PacketShape] = scene.map_or(&[], |scene| &scene.packets);
        for slot in &mut self.packets {
            let same_packet = packets.iter().find(|shape| slot.holds(shape.packet.id));
            slot.show(same_packet, words);
        }
        for shape in packets {
            if !self.packets.iter().any(|slot| slot.holds(shape.packet.id)) {
                let free = self.packets.iter_mut().find(|slot| slot.shown.is_none());
                free.into_iter().for_each(|slot| slot.show(Some(shape), words));
            }
        }
        let servers: &[ServerShape] = scene.map_or(&[], |scene| &scene.servers);
        for (slot, id) in self.timers.iter_mut().zip(ServerId::all(SERVERS_MAX)) {
            slot.show(servers.iter().find(|server| server.id == id));
        }
    }

    /// The ID of the message closest to this point, if it is within `reach` now or was `REACTION_US` ago.
    pub fn nearest(&self, at: Point, reach: f64) -> Option<u64> {
        let shown = self.packets.iter().filter_map(|slot| slot.shown.as_ref());
        let distance = |shape: &PacketShape| {
            let earlier = Time::from_us(self.now.us() - REACTION_US);
            let then = [self.now, earlier].map(|now| self.position_at(shape, now).at.distance(at));
            then[0].min(then[1])
        };
        let distance =
            shown.map(|shape| (distance(shape), shape.packet.id)).filter(|(distance, _)| *distance <= reach);
        distance.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, id)| id)
    }

    fn position_at(&self, shape: &PacketShape, now: Time) -> PacketPosition {
        if self.reduced_motion { still_position(shape) } else { packet_position(shape, now) }
    }

    /// Moves all messages and timers to their positions at this time.
    pub fn place(&mut self, now: Time) {
        self.now = now;
        self.packets.iter_mut().for_each(|slot| slot.place(now, self.reduced_motion));
        self.timers.iter_mut().for_each(|slot| slot.place(now, self.reduced_motion));
    }
}

/// The drawing of a message, and its line in the list for screen readers.
struct PacketSlot {
    group: Element,
    item: Element,
    shown: Option<PacketShape>,
    shapes: Vec<Shape>,
    transform: String,
    is_lost: bool,
}

impl PacketSlot {
    fn new(packets: &Element, list: &Element) -> Option<PacketSlot> {
        let group = element("g")?;
        let item = leptos::prelude::document().create_element("li").ok()?;
        packets.append_child(&group).ok()?;
        list.append_child(&item).ok()?;
        let (shown, shapes, transform) = (None, Vec::new(), String::new());
        let slot = PacketSlot { group, item, shown, shapes, transform, is_lost: false };
        slot.hide();
        Some(slot)
    }

    fn holds(&self, id: u64) -> bool {
        self.shown.as_ref().is_some_and(|shown| shown.packet.id == id)
    }

    fn hide(&self) {
        set(&self.group, "display", "none");
        set(&self.item, "hidden", "");
    }

    fn show(&mut self, shape: Option<&PacketShape>, words: &Words) {
        if self.shown.as_ref() == shape {
            return;
        }
        match shape {
            Some(shape) => self.update_shapes(shape, words),
            None => self.hide(),
        }
        self.shown = shape.cloned();
    }

    /// Updates the drawing and the texts for a message.
    fn update_shapes(&mut self, shape: &PacketShape, words: &Words) {
        let packet = &shape.packet;
        let name = labels::packet(packet, words);
        let why = words.fill(&format!("why.{}", packet.kind.name()), &Args::new());
        let title = Shape::new("title").with_text(format!("{name}\n{why}"));
        let shapes = std::iter::once(title).chain(message::message(shape)).collect();
        repaint(&self.group, &mut self.shapes, shapes);
        set(&self.group, "class", &message::class(packet));
        self.is_lost = false;
        Node::set_text_content(&self.item, Some(&name));
        if self.shown.is_none() {
            unset(&self.group, "display");
            unset(&self.item, "hidden");
        }
    }

    fn place(&mut self, now: Time, reduced_motion: bool) {
        let Some(shape) = &self.shown else { return };
        let placed = if reduced_motion { still_position(shape) } else { packet_position(shape, now) };
        let transform = translate(placed.at);
        if transform != self.transform {
            set(&self.group, "transform", &transform);
            self.transform = transform;
        }
        if placed.is_lost && !self.is_lost {
            set(&self.group, "class", &format!("{} lost", message::class(&shape.packet)));
            self.is_lost = true;
        }
    }
}

/// The ring of a server's election timer.
struct TimerSlot {
    ring: Element,
    shown: Option<ServerShape>,
    /// The hidden part of the ring, in hundredths.
    offset: i64,
    class: &'static str,
}

impl TimerSlot {
    fn new(timers: &Element) -> Option<TimerSlot> {
        let ring = element("rect")?;
        for (name, value) in &paint::timer_ring("timer").attributes {
            set(&ring, name, value);
        }
        set(&ring, "stroke-dasharray", "100");
        set(&ring, "display", "none");
        timers.append_child(&ring).ok()?;
        Some(TimerSlot { ring, shown: None, offset: -1, class: "timer" })
    }

    fn show(&mut self, server: Option<&ServerShape>) {
        let server = server.filter(|server| server.timer.is_some());
        let placement = |shape: &ServerShape| (shape.at, shape.scale);
        if self.shown.as_ref().map(placement) != server.map(placement) {
            match server {
                Some(server) => {
                    let place = format!("{} scale({})", translate(server.at), server.scale);
                    set(&self.ring, "transform", &place);
                    unset(&self.ring, "display");
                }
                None => set(&self.ring, "display", "none"),
            }
        }
        self.shown = server.cloned();
    }

    fn place(&mut self, now: Time, reduced_motion: bool) {
        let Some(timer) = self.shown.as_ref().and_then(|server| server.timer.as_ref()) else { return };
        let left = shown_time_left(timer, now, reduced_motion);
        let offset = (100.0 * (1.0 - left)).round() as i64;
        if offset != self.offset {
            set(&self.ring, "stroke-dashoffset", &offset.to_string());
            self.offset = offset;
        }
        let class = paint::timer_class(left);
        if class != self.class {
            set(&self.ring, "class", class);
            self.class = class;
        }
    }
}

/// Setting an attribute fails only for an invalid name, and all of ours are valid.
fn set(element: &Element, name: &str, value: &str) {
    let _ = element.set_attribute(name, value);
}

fn unset(element: &Element, name: &str) {
    let _ = element.remove_attribute(name);
}
