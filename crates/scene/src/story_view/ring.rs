//! The ordinary picture of the Story view: a ring of servers, which follows its episode. At a game's ending it shows
//! the evidence instead of the messages.

use model::frame::{Episode, Frame};

use super::books::BooksCard;
use super::emphasis::Emphasis;
use super::episode_notes::{self, Note, Occupied};
use super::evidence::Evidence;
use super::{center, customers, goods, messages, strip};
use crate::Scene;
use crate::cluster::layout::{Form, Layout};
use crate::cluster::{Speech, barriers, floors, links, request_arrows, term_tag};

pub(super) fn draw(frame: &Frame, layout: &Layout) -> Scene {
    let servers = super::servers(frame, layout);
    let has_shelves = layout.form != Form::SmallSide && goods::is_about_last_sword(frame);
    let strips = if has_shelves { Vec::new() } else { strip::strips(frame, layout) };
    let shelves = if has_shelves { goods::shelves(frame, layout) } else { Vec::new() };
    let no_episode = Episode::default();
    let episode = frame.episode.as_ref().unwrap_or(&no_episode);

    // Conflicting balances take the place of the counts and of all emphasis, because they matter more.
    let is_disputed = servers.iter().any(|server| matches!(server.speech, Some(Speech::Balance(_))));
    let occupied = Occupied { servers: &servers, strips: &strips, shelves: &shelves };
    let notes = if is_disputed { Vec::new() } else { episode_notes::notes(episode, frame, layout, occupied) };
    let books = if is_disputed { None } else { BooksCard::of(frame, layout) };
    let emphasis = Emphasis::new(episode, frame, layout, &notes, is_disputed);
    let arrows =
        emphasis.saved_reply(&notes).map_or_else(|| request_arrows::arrows(frame, layout), |it| vec![it]);
    let clients = customers(frame, layout).into_iter().map(|client| emphasis.customer(client));
    let prices = goods::price_list(frame, layout);
    let common =
        Scene { strips, shelves, prices, books, links: links(frame, layout), ..Scene::empty(frame, layout) };
    // The card has the middle of the ring to itself. It counts the copies, and it is the evidence of an ending.
    let beside_books = |mut notes: Vec<Note>| {
        if common.books.is_some() {
            notes.retain(|note| !note.is_inside_ring(layout));
        }
        notes
    };

    let evidence = Evidence::of(frame, layout);
    let has_messages = evidence.is_none();
    let with_term = |server| term_tag::fitted(server, frame, layout, has_messages);
    if let Some(evidence) = evidence {
        let bands = evidence.bands(&servers);
        return Scene {
            floors: if bands.is_empty() { floors(frame, layout) } else { Vec::new() },
            bands,
            notes: beside_books(evidence.notes(notes, &servers, layout)),
            arrows: if common.books.is_some() { arrows } else { [arrows, evidence.arrows(layout)].concat() },
            servers: servers.into_iter().map(|server| with_term(evidence.server(server))).collect(),
            clients: clients
                .zip(&frame.clients)
                .map(|(shape, client)| Evidence::customer(shape, client))
                .collect(),
            ..common
        };
    }
    let packets = messages::in_flight(frame, layout);
    let in_flight = |shape| emphasis.message(barriers::stopped(shape, frame, &common.links));
    Scene {
        floors: floors(frame, layout),
        center: center::center(frame, layout, &packets)
            .filter(|center| emphasis.has_room_for(center, &notes)),
        packets: packets.into_iter().map(in_flight).collect(),
        servers: servers.into_iter().map(|server| with_term(emphasis.server(server))).collect(),
        clients: clients.collect(),
        arrows,
        notes: beside_books(notes),
        ..common
    }
}
