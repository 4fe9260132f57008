//! The web worker of the solver. `www/exercises.js` asks it what to show, and the app asks it for the history
//! from which a script starts. Requests and responses are JSON.
//!
//! | request | response |
//! |---|---|
//! | `{logs, question?, shown?, given?, round?, width, height}` | a `Screen`, or `{mistake}` |
//! | `{seed, question?, given?, round?, width, height}` | a `Screen` |
//! | `{history}`, with logs | `{script}`, or `{mistake}` |
//!
//! `question` is asked of the student, and `shown` is answered at once. Without `width` and `height`, the picture is a standalone file.

use model::words::Words;
use scene::exercise::{self, Room};
use serde_json::{Value, json};
use solver::Picture;
use solver::practice::{Exercise, Question};
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, MessagePort};

/// Empty, because `www/boot.js` calls [`start`] instead.
fn main() {}

/// `words` holds the solver's translations as JSON.
#[wasm_bindgen]
pub fn start(port: MessagePort, words: &str) {
    let (words, responses): (Words, _) = (serde_json::from_str(words).unwrap_or_default(), port.clone());
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        // Text that is not valid Unicode cannot be parsed, and then counts as no input.
        let request = serde_json::from_str(&event.data().as_string().unwrap_or_default()).unwrap_or_default();
        responses.post_message(&respond(&request, &words).to_string().into()).expect("a string can be sent");
    });
    port.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget();
}

fn respond(request: &Value, words: &Words) -> Value {
    let position = |value: &Value| Some(value.as_u64()? as usize);
    let size = request["width"].as_f64().zip(request["height"].as_f64());
    let room = size.map_or(Room::File, |(width, height)| Room::Page { width, height });
    let round = position(&request["round"]);
    let [question, shown] = ["question", "shown"]
        .map(|key| Question::ALL.into_iter().find(|question| request[key] == question.name()));
    let given: Option<Vec<usize>> =
        request["given"].as_array().map(|given| given.iter().filter_map(position).collect());
    let ask = |exercise| json!(exercise::practice(&exercise, given.as_deref(), round, room, words));
    let response = if let Some(logs) = request["history"].as_str() {
        solver::script::of_text(logs, words).map(|script| json!({ "script": script }))
    } else if let Some(seed) = request["seed"].as_u64() {
        Ok(ask(Exercise::new(seed as u32, question)))
    } else {
        let read = Picture::read(request["logs"].as_str().unwrap_or_default());
        let screen = read.and_then(|picture| match question {
            Some(question) => Exercise::about(picture, question).map(ask),
            None => Ok(json!(exercise::check(&picture, shown, round, room, words))),
        });
        screen.map_err(|mistake| mistake.text(words))
    };
    response.unwrap_or_else(|mistake| json!({ "mistake": mistake }))
}
