//! The JSON schema of a trace line, as documented in `docs/your-raft.md`. The field names come from the
//! tracing feature of etcd's Raft library. Values are parsed leniently, because users write traces from
//! many languages.

use std::borrow::Cow;
use std::fmt;
use std::str::FromStr;

use model::frame::{MessageKind, Role};
use serde::Deserialize;
use serde::de::{Deserializer, Error, Visitor};

use crate::event::Kind;

#[derive(Deserialize)]
pub(super) struct RawLine<'a> {
    /// The timestamp, in any format that `moment` accepts.
    #[serde(borrow, default)]
    pub ts: Text<'a>,
    #[serde(borrow)]
    pub event: RawEvent<'a>,
}

#[derive(Deserialize)]
pub(super) struct RawEvent<'a> {
    #[serde(borrow, default)]
    pub name: Text<'a>,
    #[serde(borrow)]
    pub nid: Text<'a>,
    #[serde(borrow)]
    pub role: Text<'a>,
    #[serde(borrow)]
    pub state: RawState<'a>,
    #[serde(default, deserialize_with = "optional_number")]
    pub log: Option<i64>,
    /// The voters. During a membership change, a second list holds the previous voters.
    #[serde(borrow, default)]
    pub conf: Vec<Vec<Text<'a>>>,
    #[serde(borrow)]
    pub msg: Option<RawMessage<'a>>,
}

#[derive(Deserialize)]
pub(super) struct RawState<'a> {
    #[serde(deserialize_with = "number")]
    pub term: u64,
    #[serde(borrow)]
    pub vote: Option<Text<'a>>,
    #[serde(default, deserialize_with = "optional_number")]
    pub commit: Option<i64>,
}

#[derive(Deserialize)]
pub(super) struct RawMessage<'a> {
    #[serde(rename = "type", borrow)]
    pub kind: Text<'a>,
    #[serde(borrow)]
    pub from: Text<'a>,
    #[serde(borrow)]
    pub to: Text<'a>,
    #[serde(default, deserialize_with = "number_or_zero")]
    pub id: u64,
    #[serde(default, deserialize_with = "number_or_zero")]
    pub term: u64,
    #[serde(default, deserialize_with = "number_or_zero")]
    pub index: i64,
    #[serde(default, deserialize_with = "number_or_zero")]
    pub entries: u64,
    #[serde(default)]
    pub reject: bool,
}

/// A string that may also be written as a JSON number or `null`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Text<'a>(pub Cow<'a, str>);

impl RawEvent<'_> {
    pub(super) fn kind(&self) -> Kind {
        match (self.name.0.as_ref(), &self.msg) {
            ("InitState", _) => Kind::Starts,
            ("BecomeCandidate" | "BecomePreCandidate" | "Replicate" | "ChangeConf", _) => Kind::LocalEvent,
            (name, Some(_)) if name.starts_with("Send") => Kind::Sends,
            (name, Some(_)) if name.starts_with("Receive") => Kind::Receives,
            (_, Some(message)) if message.from == self.nid => Kind::Sends,
            (_, Some(_)) => Kind::Receives,
            _ => Kind::StateChange,
        }
    }

    pub(super) fn role(&self) -> Option<Role> {
        role(&self.role.0)
    }
}

/// Returns the role named by the first word that is not a field name. Rust's debug output may include
/// fields: in `Follower { leader: None }`, `leader` is not the role.
fn role(text: &str) -> Option<Role> {
    let is_separator = |character: char| !character.is_alphanumeric() && character != '_';
    let mut rest = text.trim_start_matches(is_separator);
    // In Python's `Role.LEADER: 3`, the word after the dot is a value although a colon follows.
    let mut is_value = false;
    while !rest.is_empty() {
        let (word, after) = rest.split_at(rest.find(is_separator).unwrap_or(rest.len()));
        let is_field = !is_value && after.trim_start().starts_with([':', '=']) && !after.starts_with("::");
        if let Some(role) = role_of_word(&word.to_ascii_lowercase()).filter(|_| !is_field) {
            return Some(role);
        }
        is_value = after.starts_with('.');
        rest = after.trim_start_matches(is_separator);
    }
    None
}

fn role_of_word(word: &str) -> Option<Role> {
    let is = |names: &[&str]| names.iter().any(|name| word.contains(name));
    Some(match () {
        () if is(&["follow", "learner", "uninitialized", "notlead", "not_lead", "nonlead", "non_lead"]) => {
            Role::Follower
        }
        () if is(&["lead", "transferring"]) => Role::Leader,
        () if is(&["pre"]) => Role::PreCandidate,
        () if is(&["candidate"]) => Role::Candidate,
        () if is(&["down", "dead", "stop", "shut", "crash"]) => Role::Down,
        () => return None,
    })
}

impl RawMessage<'_> {
    /// Returns `None` for messages that concern neither elections nor replication.
    pub(super) fn kind(&self) -> Option<MessageKind> {
        Some(match self.kind.0.as_ref() {
            "MsgApp" if self.entries == 0 => MessageKind::Heartbeat,
            "MsgApp" => MessageKind::Append,
            "MsgAppResp" => MessageKind::AppendAnswer,
            "MsgHeartbeat" => MessageKind::Heartbeat,
            "MsgHeartbeatResp" => MessageKind::HeartbeatAnswer,
            "MsgPreVote" => MessageKind::PreVote,
            "MsgPreVoteResp" => MessageKind::PreVoteAnswer,
            "MsgVote" => MessageKind::Vote,
            "MsgVoteResp" => MessageKind::VoteAnswer,
            "MsgSnap" => MessageKind::Snapshot,
            _ => return None,
        })
    }
}

/// Deserializes a number that may also be written as a string or with a trailing `.0`.
fn number<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
    let number = optional_number::<D, i64>(deserializer)?.and_then(|number| number.try_into().ok());
    number.ok_or_else(|| D::Error::custom("`term` is no number"))
}

fn number_or_zero<'de, D: Deserializer<'de>, N: FromStr + Default>(deserializer: D) -> Result<N, D::Error> {
    optional_number(deserializer).map(Option::unwrap_or_default)
}

fn optional_number<'de, D: Deserializer<'de>, N: FromStr>(deserializer: D) -> Result<Option<N>, D::Error> {
    let Text(text) = Text::deserialize(deserializer)?;
    match text.strip_suffix(".0").unwrap_or(&text) {
        "" => Ok(None),
        text => text.parse().map(Some).map_err(|_| D::Error::custom(format!("{text:?} is no number"))),
    }
}

impl<'a, 'de: 'a> Deserialize<'de> for Text<'a> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Text<'a>, D::Error> {
        deserializer.deserialize_any(AnyText).map(Text)
    }
}

struct AnyText;

impl<'de> Visitor<'de> for AnyText {
    type Value = Cow<'de, str>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a text or a number")
    }

    fn visit_borrowed_str<E: Error>(self, text: &'de str) -> Result<Self::Value, E> {
        Ok(text.into())
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
        Ok(text.to_string().into())
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<Self::Value, E> {
        Ok(number.to_string().into())
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<Self::Value, E> {
        Ok(number.to_string().into())
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<Self::Value, E> {
        Ok(number.to_string().into())
    }

    fn visit_unit<E: Error>(self) -> Result<Self::Value, E> {
        Ok("".into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_role_can_be_written_in_many_ways() {
        for (text, expected) in [
            ("StateLeader", Role::Leader),
            ("Role::Leader(Progress { .. })", Role::Leader),
            ("Follower { leader: None }", Role::Follower),
            ("State(Follower { leader_id: Some(1) })", Role::Follower),
            ("RaftState { leader: None, role: Follower }", Role::Follower),
            ("following 2, the leader", Role::Follower),
            ("NotLeader", Role::Follower),
            ("<Role.LEADER: 3>", Role::Leader),
            ("Candidate([Leader])", Role::Candidate),
            ("raft leader", Role::Leader),
            ("PRE_CANDIDATE", Role::PreCandidate),
        ] {
            assert_eq!(role(text), Some(expected), "{text}");
        }
    }
}
