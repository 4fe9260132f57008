//! Describes a picture of the Story view for those who cannot see it.

use model::frame::Frame;
use model::words::Words;

use super::operation_timeline;
use crate::Scene;
use crate::text::description::{Detail, describe_servers, of_customer};

pub fn describe_story(frame: &Frame, scene: &Scene, words: &Words) -> Vec<String> {
    let mut sentences = match (&scene.operations, &scene.lesson_picture) {
        (Some(timeline), _) => operation_timeline::describe(timeline, words),
        (_, Some(picture)) => picture.describe(frame, words),
        _ => describe_servers(frame, Detail::Orders, words),
    };
    sentences.extend(scene.books.iter().map(|card| card.describe(words)));
    sentences.extend(scene.notes.iter().filter_map(|note| note.describe(words)));
    sentences.extend(scene.shelves.iter().map(|shelf| shelf.describe(words)));
    sentences.extend(scene.prices.iter().map(|prices| prices.describe(words)));
    for shape in scene.clients.iter().filter(|shape| shape.shows_balance) {
        sentences
            .extend(frame.client(shape.id).map(|client| of_customer(client, shape.possible_balances, words)));
    }
    // A customer without a balance still has what a server has told him.
    let others = scene.clients.iter().filter(|client| !client.shows_balance);
    sentences.extend(others.filter_map(|client| Some(client.speech.as_ref()?.text(words))));
    sentences
}
