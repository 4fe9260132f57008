//! Finds trace records anywhere in a file and converts them to events. The [format](super::trace_format) is
//! documented in `docs/your-raft.md`. A record may have a prefix, span several lines or share a line
//! with others.

use std::borrow::Cow;

use model::frame::recording::LocalizedText;

use super::input::too_many_records;
use super::server_names::Names;
use super::timestamp::timestamp;
use super::trace_format::{RawLine, RawMessage};
use crate::event::{Event, Kind, Members, Message};
use crate::text::localized;

/// The result of parsing one trace file.
#[derive(Default)]
pub(crate) struct Trace {
    pub events: Vec<Event>,
    /// The number of lines that contain no trace record.
    pub other_lines: usize,
    pub is_cut_off: bool,
    /// The number of records without a timestamp.
    pub untimed: usize,
    /// The error for the first malformed record.
    pub error: Option<LocalizedText>,
}

/// A record ends before this many further `"event"` keys. The bound keeps the search linear in files of
/// other JSON.
const KEYS_PER_RECORD_MAX: usize = 8;

/// Parses one file, which may have at most `records_max` records.
pub(crate) fn read(
    names: &mut Names,
    (file, name): (u16, &str),
    text: &str,
    records_max: usize,
) -> Result<Trace, LocalizedText> {
    // Docker and similar tools wrap each line in a JSON string, so unescape the quotes.
    let text: Cow<str> = match text.contains("\\\"event\\\"") {
        true => text.replace("\\\"", "\"").into(),
        false => text.into(),
    };
    let has_text = |line: &&str| line.contains(char::is_alphanumeric);
    let mut trace = Trace { other_lines: text.lines().filter(has_text).count(), ..Trace::default() };
    let (mut at, mut number, mut counted, mut latest) = (0, 1, 0, 0);
    let keys: Vec<usize> = text.match_indices("\"event\"").map(|(offset, _)| offset).collect();
    let mut upto = 0;
    for (nth, &key_offset) in keys.iter().enumerate() {
        if key_offset < upto {
            continue;
        }
        let limit = keys.get(nth + KEYS_PER_RECORD_MAX).copied().unwrap_or(text.len());
        let found = object(&text[..limit], upto, key_offset);
        upto = key_offset;
        let Some((begins, object)) = found else { continue };
        let mut line_of = |position: usize| {
            number += text[counted..position].matches('\n').count() as u32;
            counted = position;
            number
        };
        let position = (file, line_of(begins));
        let why = match object {
            Ok((raw, ends)) => {
                let time = timestamp(&raw.ts.0);
                // A record without a timestamp is placed 1 ms after the previous one.
                at = time.unwrap_or(at + 1_000);
                match event(names, &raw, position, at)? {
                    Some(_) if trace.events.len() == records_max => return Err(too_many_records(name)),
                    Some(event) => {
                        if time.is_some() && trace.untimed == trace.events.len() {
                            place_before(&mut trace.events, at);
                        }
                        trace.untimed += usize::from(time.is_none());
                        trace.events.push(Event { has_timestamp: time.is_some(), ..event });
                        upto = ends;
                        // A record may span several lines or share one with the previous record. Count
                        // each line once.
                        let lines = text[begins..ends].lines().skip(usize::from(position.1 == latest));
                        trace.other_lines = trace.other_lines.saturating_sub(lines.filter(has_text).count());
                        latest = line_of(ends);
                        continue;
                    }
                    None => format!("`role` is {:?}", raw.event.role.0),
                }
            }
            Err(error) if error.is_eof() && limit == text.len() => {
                trace.is_cut_off = true;
                let lines = text[begins..].lines().filter(has_text);
                trace.other_lines = trace.other_lines.saturating_sub(lines.count());
                break;
            }
            // Drop serde's position, which is relative to the record and not to the file.
            Err(error) => error.to_string().split(" at line ").next().unwrap_or_default().to_string(),
        };
        let args = [("line", position.1.to_string()), ("file", name.to_string()), ("why", why)];
        trace.error.get_or_insert_with(|| localized("refused.field", &args));
    }
    Ok(trace)
}

/// Places records without timestamps just before the time `at`, 1 ms apart.
pub(crate) fn place_before(events: &mut [Event], at: i64) {
    events.iter_mut().rev().zip(1..).for_each(|(event, ms)| event.at = at - 1_000 * ms);
}

/// Parses the object that has a key at `key_offset`, and returns its start and end. It searches backwards
/// from the key, because a killed server may have left a partial line before it.
fn object(
    text: &str,
    from: usize,
    key_offset: usize,
) -> Option<(usize, serde_json::Result<(RawLine<'_>, usize)>)> {
    let mut first_error = None;
    for (position, _) in text[from..key_offset].rmatch_indices('{').take(3) {
        let begins = from + position;
        let mut objects = serde_json::Deserializer::from_str(&text[begins..]).into_iter();
        match objects.next()? {
            Ok(raw) => return Some((begins, Ok((raw, begins + objects.byte_offset())))),
            Err(error) => _ = first_error.get_or_insert((begins, Err(error))),
        }
    }
    first_error
}

/// Converts a record to an event. Returns `None` if the role is not recognized.
fn event(
    names: &mut Names,
    raw: &RawLine,
    position: (u16, u32),
    at: i64,
) -> Result<Option<Event>, LocalizedText> {
    let event = &raw.event;
    let Some(role) = event.role() else { return Ok(None) };
    let mut voters = Members::default();
    // During a membership change, the first list holds the new voters.
    for name in event.conf.first().into_iter().flatten() {
        voters.add(names.member(&name.0)?);
    }
    let message = event.msg.as_ref().map(|raw| message(names, raw)).transpose()?.flatten();
    Ok(Some(Event {
        at,
        has_timestamp: true,
        position,
        server: names.member(&event.nid.0)?,
        kind: if event.msg.is_some() && message.is_none() { Kind::StateChange } else { event.kind() },
        role,
        term: event.state.term,
        vote: event.state.vote.as_ref().map(|name| names.candidate(&name.0)).transpose()?.flatten(),
        commit: event.state.commit.map(|commit| commit.max(0) as u64),
        last: event.log.map(|last| last.max(0) as u64),
        voters,
        leader: None,
        message,
        symptom: None,
        hint: None,
        standing: None,
        states_term: false,
        is_writer_guessed: false,
        is_inferred: false,
    }))
}

fn message(names: &mut Names, raw: &RawMessage) -> Result<Option<Message>, LocalizedText> {
    let Some(kind) = raw.kind() else { return Ok(None) };
    Ok(Some(Message {
        from: names.member(&raw.from.0)?,
        to: names.member(&raw.to.0)?,
        id: raw.id,
        kind,
        term: raw.term,
        index: raw.index.max(0) as u64,
        entries: raw.entries,
        is_refused: raw.reject,
    }))
}
