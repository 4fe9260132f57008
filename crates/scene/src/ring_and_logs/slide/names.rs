//! Names a slide's messages for their content, such as "no vote", "entries 7–9" or "bought".

use model::frame::{Answer, Arrival, Client, EventKind, MessageKind, Packet, Request};
use model::ids::Endpoint;
use model::words::plain;

use crate::ring_and_logs::canvas::Canvas;
use crate::ring_and_logs::named_message::entries_name;
use crate::selection::message::rpc_name;
use crate::text::labels::reply_name;

/// The name of the message that the step's sentence tells of.
pub(super) fn of_named(canvas: &Canvas, message: Arrival) -> String {
    if let Some(news) = news(canvas, message) {
        return news;
    }
    let request = request_of_step(canvas, message);
    name(canvas, message, request, request.and_then(|request| request.answer))
}

pub(super) fn of_sent(canvas: &Canvas, packet: &Packet) -> String {
    let Packet { kind, from, to, .. } = *packet;
    let message = Arrival { kind, from, to, is_refusal: packet.granted == Some(false), is_lost: false };
    let mut requests = customer(canvas, message).into_iter().flat_map(|client| &client.requests);
    let request = requests.find(|request| Some(request.number) == packet.number);
    name(canvas, message, request, packet.answer)
}

/// A message of any kind can bring a newer term or the commit index.
fn news(canvas: &Canvas, message: Arrival) -> Option<String> {
    let receiver = canvas.acting.filter(|server| message.to == Endpoint::Server(server.id))?;
    match canvas.frame.step.as_ref()?.line.kind {
        EventKind::StepsDown | EventKind::AdoptsTerm => Some(canvas.fill("term", receiver.term)),
        EventKind::LearnsCommitIndex => Some(canvas.fill("carries-commit", receiver.commit_index)),
        _ => None,
    }
}

fn name(canvas: &Canvas, message: Arrival, request: Option<&Request>, answer: Option<Answer>) -> String {
    match message.kind {
        MessageKind::Request => match request {
            Some(request) if request.tries > 1 || request.answer.is_some() => {
                canvas.fill("retry", request.number)
            }
            Some(request) => canvas.fill("carries-order", request.number),
            None => canvas.text("request"),
        },
        MessageKind::Answer => match answer {
            Some(answer) if answer != Answer::Accepted && !message.is_lost => {
                canvas.text(reply_name(answer, request.map(|request| request.kind)))
            }
            _ => canvas.text("reply"),
        },
        MessageKind::Redirect => match canvas.acting.and_then(|server| server.leader) {
            Some(leader) => canvas.fill("carries-redirect", leader),
            None => canvas.text("redirect"),
        },
        MessageKind::VoteAnswer => verdict(canvas, "vote", message),
        MessageKind::PreVoteAnswer => verdict(canvas, "pre-vote", message),
        MessageKind::AppendAnswer => verdict(canvas, "append", message),
        MessageKind::Snapshot => canvas.text("snapshot"),
        MessageKind::Append if let Some(name) = entries_name(canvas, message) => name,
        kind => rpc_name(kind, true, canvas.words),
    }
}

fn verdict(canvas: &Canvas, request: &str, answer: Arrival) -> String {
    let outcome = if answer.is_refusal { "refused" } else { "granted" };
    canvas.text(&format!("carries-{request}-{outcome}"))
}

fn customer<'a>(canvas: &Canvas<'a>, message: Arrival) -> Option<&'a Client> {
    let ends = [message.from, message.to];
    canvas.frame.clients.iter().find(|client| ends.contains(&Endpoint::Client(client.id)))
}

/// The request that the step's line has the number of, or else the one that the step has appended.
fn request_of_step<'a>(canvas: &Canvas<'a>, message: Arrival) -> Option<&'a Request> {
    let client = customer(canvas, message)?;
    let line = &canvas.frame.step.as_ref()?.line;
    if let Some(number) = line.args.get("number") {
        return client.requests.iter().find(|request| plain(request.number) == *number);
    }

    if line.kind != EventKind::Appends {
        return None;
    }
    let appended = canvas.acting?.log.last()?;
    client.requests.iter().find(|request| Some(request.number) == appended.number)
}
