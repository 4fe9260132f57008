//! Rewrites the trace of a simulated run as etcd, Kafka, HashiCorp or MongoDB logs. `recordings.rs` uses
//! this to test the vendor log parsers on thousands of elections.

use std::collections::BTreeMap;

use recording::File;
use serde_json::Value;

#[derive(Clone, Copy, Debug)]
pub enum Vendor {
    Etcd,
    Kafka,
    Hashicorp,
    MongoDb,
}

pub const VENDORS: [Vendor; 4] = [Vendor::Etcd, Vendor::Kafka, Vendor::Hashicorp, Vendor::MongoDb];

/// Returns one log file per server. `trace` is a trace in the format of `docs/your-raft.md`.
pub fn files(log: Vendor, trace: &str) -> Vec<File> {
    let mut texts: BTreeMap<String, String> = BTreeMap::new();
    let mut before: BTreeMap<String, (String, u64, String)> = BTreeMap::new();
    for line in trace.lines() {
        let line: Value = serde_json::from_str(line).expect("JSON");
        let event = &line["event"];
        let text = |value: &Value| value.as_str().unwrap_or_default().to_string();
        let (server, role) = (text(&event["nid"]), text(&event["role"]));
        let state = (role, event["state"]["term"].as_u64().expect("a term"), text(&event["state"]["vote"]));
        let starts = text(&event["name"]) == "InitState";
        let known = before.insert(server.clone(), state.clone());
        let writer = LogWriter { log, server: &server, event, role: &state.0, term: state.1, vote: &state.2 };
        let mut output = Vec::new();
        if starts {
            output.extend(writer.starts());
        }
        if event.get("msg").is_some() {
            output.extend(writer.message(&event["msg"]));
        } else if state.0 != "Down" && known.as_ref() != Some(&state) {
            output.extend(writer.state(starts));
        }
        let us = line["ts"].as_u64().expect("a time") - 1_700_000_000_000_000;
        let text = texts.entry(server.clone()).or_default();
        output.iter().for_each(|output| *text += &writer.line(us / 1_000, output));
    }
    let file =
        |(server, text): (String, String)| File { name: format!("{server}.log"), bytes: text.into_bytes() };
    texts.into_iter().map(file).collect()
}

struct LogWriter<'a> {
    log: Vendor,
    server: &'a str,
    event: &'a Value,
    role: &'a str,
    term: u64,
    vote: &'a str,
}

impl LogWriter<'_> {
    /// Returns a server's name in this vendor's format.
    fn name(&self, server: &str) -> String {
        let number = u32::from(server.as_bytes()[0] - b'A') + 1;
        match self.log {
            Vendor::Etcd => format!("{:x}", 0xa1b2_0000 + number),
            Vendor::Kafka => number.to_string(),
            Vendor::Hashicorp => format!("10.0.0.{number}:8300"),
            Vendor::MongoDb => format!("db{number}:27017"),
        }
    }

    fn line(&self, ms: u64, output: &str) -> String {
        let (hour, minute, second) = (10 + ms / 3_600_000, ms / 60_000 % 60, ms / 1_000 % 60);
        let time = format!("2026-03-01 {hour:02}:{minute:02}:{second:02}");
        let ms = ms % 1_000;
        match self.log {
            Vendor::Etcd => format!(
                "{{\"level\":\"info\",\"ts\":\"{time}.{ms:03}Z\",\"logger\":\"raft\",\"msg\":\"{output}\"}}\n"
            ),
            Vendor::Kafka => format!(
                "[{time},{ms:03}] INFO [RaftManager id={}] {output} (org.apache.kafka.raft.QuorumState)\n",
                self.name(self.server)
            ),
            Vendor::Hashicorp => format!("{time}.{ms:03}Z [INFO]  agent.server.raft: {output}\n"),
            Vendor::MongoDb => format!(
                "{{\"t\":{{\"$date\":\"{time}.{ms:03}+00:00\"}},\"s\":\"I\",\"c\":\"ELECTION\",{output}}}\n"
            ),
        }
    }

    fn starts(&self) -> Vec<String> {
        let (me, term) = (self.name(self.server), self.term);
        match self.log {
            Vendor::Etcd => vec![format!("newRaft {me} [peers: [], term: {term}, commit: 0, applied: 0]")],
            Vendor::Kafka => Vec::new(),
            Vendor::Hashicorp => vec!["initial configuration: index=1 servers=[]".to_string()],
            Vendor::MongoDb => {
                let members = ('A'..='I').enumerate().map(|(nth, server)| {
                    format!("{{\"_id\":{nth},\"host\":\"{}\",\"votes\":1}}", self.name(&server.to_string()))
                });
                let members = members.collect::<Vec<_>>().join(",");
                vec![
                    "\"msg\":\"MongoDB starting\",\"attr\":{\"pid\":7}".to_string(),
                    format!(
                        "\"msg\":\"New replica set config in use\",\"attr\":{{\"config\":{{\"members\":[{members}]}}}}"
                    ),
                    format!("\"msg\":\"Found self in config\",\"attr\":{{\"hostAndPort\":\"{me}\"}}"),
                ]
            }
        }
    }

    fn state(&self, starts: bool) -> Vec<String> {
        let (me, term, role) = (self.name(self.server), self.term, self.role);
        let voters = self.event["conf"][0].as_array().into_iter().flatten().filter_map(Value::as_str);
        let voters: Vec<String> = voters.map(|voter| self.name(voter)).collect();
        match self.log {
            Vendor::Etcd => {
                let role = role.to_lowercase().replace("precandidate", "pre-candidate");
                vec![format!("{me} became {role} at term {term}")]
            }
            Vendor::Kafka => {
                let voters = voters.join(", ");
                let state = match role {
                    "Leader" => format!("Leader(localId={me}, epoch={term}, epochStartOffset=0)"),
                    "Candidate" => format!("CandidateState(localId={me}, epoch={term}, retries=1)"),
                    "PreCandidate" => format!(
                        "ProspectiveState(epoch={term}, leaderId=OptionalInt.empty, voters=[{voters}])"
                    ),
                    _ if self.vote.is_empty() => {
                        format!("Unattached(epoch={term}, votedKey=null, voters=[{voters}])")
                    }
                    _ => format!(
                        "Voted(epoch={term}, votedKey=ReplicaKey(id={}, directoryId=x), voters=[{voters}])",
                        self.name(self.vote)
                    ),
                };
                // Kafka logs the transition once before the vote is on disk, and again afterwards.
                let is_saved = role != "Candidate" || !self.vote.is_empty();
                let step = if is_saved { "Completed" } else { "Attempting durable" };
                vec![format!(
                    "{step} transition to {state} from {}",
                    if starts { "null" } else { "Unattached(epoch=0)" }
                )]
            }
            Vendor::Hashicorp => match role {
                "Leader" => vec![
                    format!("election won: term={term} tally=2"),
                    format!("entering leader state: leader=\"Node at {me} [Leader]\""),
                ],
                "Candidate" => {
                    vec![format!("entering candidate state: node=\"Node at {me} [Candidate]\" term={term}")]
                }
                "Follower" => {
                    vec![format!("entering follower state: follower=\"Node at {me} [Follower]\" leader=")]
                }
                _ => Vec::new(),
            },
            Vendor::MongoDb => match role {
                "Leader" => vec![format!(
                    "\"msg\":\"Election succeeded, assuming primary role\",\"attr\":{{\"term\":{term}}}"
                )],
                "Candidate" => vec![format!(
                    "\"msg\":\"Dry election run succeeded, running for election\",\"attr\":{{\"newTerm\":{term}}}"
                )],
                "Follower" => vec![
                    "\"msg\":\"Replica set state transition\",\"attr\":{\"newState\":\"SECONDARY\"}"
                        .to_string(),
                ],
                _ => Vec::new(),
            },
        }
    }

    /// Returns the log lines for a message. Vendor logs contain only votes.
    fn message(&self, message: &Value) -> Vec<String> {
        let text = |name: &str| message[name].as_str().expect("a text");
        let (kind, term, refused) =
            (text("type"), message["term"].as_u64().expect("a term"), message["reject"] == true);
        let is_sent = text("from") == self.server;
        let (me, other) = (self.name(self.server), self.name(text(if is_sent { "to" } else { "from" })));
        let end = "[logterm: 1, index: 1, vote: 0]";
        match (self.log, kind, is_sent) {
            (Vendor::Etcd, "MsgVote", true) => {
                vec![format!("{me} {end} sent MsgVote request to {other} at term {term}")]
            }
            (Vendor::Etcd, "MsgVoteResp", true) if refused => vec![format!(
                "{me} {end} rejected MsgVote from {other} [logterm: 1, index: 1] at term {term}"
            )],
            (Vendor::Etcd, "MsgVoteResp", true) => {
                vec![format!("{me} {end} cast MsgVote for {other} [logterm: 1, index: 1] at term {term}")]
            }
            (Vendor::Etcd, "MsgVoteResp", false) if self.role == "Candidate" && term == self.term => {
                vec![format!(
                    "{me} received MsgVoteResp{} from {other} at term {term}",
                    if refused { " rejection" } else { "" }
                )]
            }
            (Vendor::Hashicorp, "MsgVoteResp", false)
                if self.role == "Candidate" && !refused && term == self.term =>
            {
                vec![format!("vote granted: from={other} term={term} tally=2")]
            }
            (Vendor::MongoDb, "MsgVoteResp", true) => {
                let candidate = text("to").as_bytes()[0] - b'A';
                vec![format!(
                    "\"msg\":\"Responding to vote request\",\"attr\":{{\"request\":\"{{ replSetRequestVotes: 1, dryRun: false, term: {term}, candidateIndex: {candidate} }}\",\
                     \"response\":\"{{ term: {term}, voteGranted: {}, reason: \\\"\\\" }}\"}}",
                    !refused
                )]
            }
            (Vendor::MongoDb, "MsgVoteResp", false) if self.role == "Candidate" && term == self.term => {
                vec![format!(
                    "\"msg\":\"VoteRequester processResponse\",\"attr\":{{\"term\":{term},\"dryRun\":false,\"vote\":\"{}\",\"from\":\"{other}\"}}",
                    if refused { "no" } else { "yes" }
                )]
            }
            _ => Vec::new(),
        }
    }
}
