//! Explains how a server treats requests, retries, sessions and reads.

use model::decisions::Decision;
use model::frame::Pin;
use model::ids::{ClientId, RequestNumber};
use model::rules::Reads;
use model::time::Span;
use raft::{Note, Role};

use super::{Context, Draft};

impl Context<'_> {
    pub(super) fn client(&self, note: &Note) -> Option<Draft> {
        Some(match *note {
            Note::AnswersFromCache { client, number } => self.cache_hit(client, number)?,
            Note::Applies { entry, duplicate: true, .. } => {
                let (client, number) = entry.payload.request()?;
                session("skips-duplicate", client, number)
                    .with("entry", entry.id.index)
                    .because("applied-before", [self.cache_row(client, number)])
                    .because("may-be-repeat", self.own_entry(entry.id.index))
                    .decided_by(Decision::AlreadyDone)
            }
            Note::KnowsRequest { client, number } => {
                let draft = session("knows-request", client, number);
                let mut unapplied = self.node.log().entries_from(self.node.last_applied().next()).iter();
                match unapplied.find(|entry| entry.payload.is_request(client, number)) {
                    Some(copy) => draft
                        .with("entry", copy.id.index)
                        .because("copy-in-log", self.own_entry(copy.id.index)),
                    None => draft.because("copy-in-queue", []),
                }
                .because("one-reply", [])
            }
            Note::RefusesExpired { client, number } => session("refuses-request", client, number)
                .because("session-expired", [])
                .because("may-be-repeat", []),
            Note::RefusesGivenUp { client, number } => session("refuses-request", client, number)
                .because("given-up", [])
                .because("may-be-repeat", []),
            Note::SessionExpires { client } => Draft::dissertation("closes-session", "§6.3")
                .with("name", client)
                .with("seconds", self.node.config().session_timeout.ms() / 1_000)
                .because("session-idle", [])
                .because("logged-time", []),
            Note::Redirects { client, leader: Some(leader) } => Draft::paper("redirects", "§8")
                .with("name", client)
                .with("peer", leader)
                .because("only-leader", [])
                .because("follows", [Pin::Term(leader)]),
            Note::Redirects { client, leader: None } => Draft::paper("turns-away", "§8")
                .with("name", client)
                .because("only-leader", [])
                .because("knows-no-leader", [Pin::Term(self.server)]),
            _ => return self.queue(note).or_else(|| self.read(note)),
        })
    }

    fn cache_hit(&self, client: ClientId, number: RequestNumber) -> Option<Draft> {
        let remembered = match self.node.role() {
            Role::Leader(leader) => leader.remembered().get(&(client, number)).copied(),
            _ => None,
        };
        let outcome = remembered.or(self.node.sessions().saved_reply(client, number));
        let draft = session("answers-from-cache", client, number)
            .with("answer", outcome?)
            .because("in-cache", [self.cache_row(client, number)])
            .decided_by(Decision::AlreadyDone);
        Some(match self.tracker.saved_at(self.server, client, number) {
            Some(index) => draft.with("saved-at", index).because("saved-at-entry", self.own_entry(index)),
            None => draft,
        })
    }

    fn cache_row(&self, client: ClientId, number: RequestNumber) -> Pin {
        Pin::CacheRow { server: self.server, client, number: number.0 }
    }

    fn queue(&self, note: &Note) -> Option<Draft> {
        let request = |decision, client: ClientId, number: RequestNumber| {
            Draft::new(decision).with("name", client).with("number", number)
        };
        Some(match *note {
            Note::Queues { client, number, waiting } => request("queues", client, number)
                .with("count", u64::from(waiting))
                .because("queue-length", [])
                .decided_by(Decision::OnRequest),
            Note::QueueFull { client, number } => {
                let Role::Leader(leader) = self.node.role() else { return None };
                request("refuses-request", client, number)
                    .with("count", leader.queue().len() as u64)
                    .with("limit", u64::from(self.node.config().queue_limit))
                    .because("queue-limit", [])
                    .decided_by(Decision::OnRequest)
            }
            Note::DecidesBeforeWriting { client, number, .. } => request("decides-early", client, number)
                .skipping("log-order", [])
                .decided_by(Decision::MayBuy),
            _ => return None,
        })
    }

    fn read(&self, note: &Note) -> Option<Draft> {
        let read = |decision, client: ClientId| Draft::dissertation(decision, "§6.4").with("name", client);
        let lease = |decision, client: ClientId| Draft::dissertation(decision, "§6.4.1").with("name", client);
        Some(match *note {
            Note::ConfirmsLead { client, .. } if self.rules.reads == Reads::Lease => {
                lease("delays-read", client).because("no-lease", []).because("heartbeat-round", [])
            }
            Note::Shows { client, as_of, .. } if let Some(left) = self.lease_used() => {
                let draft = lease("answers-read", client).with("ms", left.ms()).with("applied", as_of);
                draft.because("holds-lease", []).because("as-of", self.own_entry(as_of))
            }
            Note::ConfirmsLead { client, .. } => read("delays-read", client)
                .because("may-be-stale", [Pin::Term(self.server)])
                .because("heartbeat-round", []),
            Note::Shows { client, as_of, latest, .. } => {
                let draft = read("answers-read", client).with("applied", as_of);
                let draft =
                    if latest { self.after_confirmation(draft) } else { draft.because("stale-will-do", []) };
                draft.because("as-of", self.own_entry(as_of))
            }
            _ => return None,
        })
    }

    fn lease_used(&self) -> Option<Span> {
        self.find(|note| match *note {
            Note::UsesLease { left } => Some(left),
            _ => None,
        })
    }

    fn after_confirmation(&self, draft: Draft) -> Draft {
        let confirmation = self.find(|note| match *note {
            Note::ConfirmsRead { answers, servers } => Some((answers, servers)),
            _ => None,
        });
        match confirmation {
            Some((answers, servers)) if answers >= raft::majority(servers) => {
                draft.with("count", answers).with("servers", servers).because("lead-confirmed", [])
            }
            _ => draft.skipping("confirm-lead", []),
        }
        .decided_by(Decision::IsMajority)
    }
}

fn session(decision: &'static str, client: ClientId, number: RequestNumber) -> Draft {
    Draft::dissertation(decision, "§6.3").with("name", client).with("number", number)
}
