//! The prepared slide, figure or page that teaches each term of the glossary.

use anyhow::Result;
use model::words::Words;
use scene::text::concepts::Concept;

use crate::pages::prepared_slides;

#[derive(Clone, Copy)]
pub(super) enum Target {
    /// The topic of a prepared slide.
    Slide(&'static str),
    /// A figure of the article.
    Figure(&'static str),
    /// A lesson, an incident or a symptom.
    Page(&'static str),
}

impl Target {
    /// `None` if nothing on the site shows the concept.
    pub(super) fn of(concept: Concept) -> Option<Target> {
        use Concept::*;
        use Target::{Figure, Page, Slide};
        Some(match concept {
            Follower | Candidate | Leader | Term => Slide("roles"),
            Election | RequestVote => Slide("election"),
            SplitVote | Vote => Slide("split-vote"),
            ElectionTimeout | Heartbeat => Slide("election-timeout"),
            Partition => Slide("partition"),
            Log | Entry | LogReplication | AppendEntries | Acknowledgement | Committed => {
                Slide("majority-commit")
            }
            ConsistencyCheck | MatchIndex | LogMatching => Slide("log-repair"),
            ElectionRestriction | LeaderCompleteness => Slide("leader-completeness"),
            CommitRule => Slide("old-term-entry"),
            MembershipChange => Slide("add-server"),
            Snapshot => Slide("snapshot"),
            ReplyCache | AtMostOnce => Slide("reply-cache"),
            Session => Slide("forgotten-reply"),
            ReadIndex | Linearizability => Slide("confirmed-read"),

            Consensus => Figure("opening"),
            StateMachine => Figure("no-leader"),
            PreVote => Figure("returner"),
            NoOp => Figure("no-op"),

            Latency | Load | Queue => Page("single-server"),
            Stateless | Bottleneck | Throughput => Page("stateless-web-servers"),
            WriteAheadLog => Page("write-ahead-log"),
            TimeOut => Page("heartbeat"),
            Majority | Quorum | Durability => Page("majority-quorum"),
            HighWaterMark => Page("high-water-mark"),
            UpdateQueue | Batching => Page("update-queue"),
            Idempotent => Page("idempotent-receiver"),
            StaleRead | Lease | ClockDrift => Page("stale-reads"),
            SplitBrain => Page("github-2018"),
            ElectionSafety => Page("two-leaders-in-one-term"),
            StateMachineSafety => Page("servers-apply-different-commands-at-one-index"),
            Liveness => Page("elections-never-end"),
            _ => return None,
        })
    }

    pub(super) fn url(self) -> Result<String> {
        Ok(match self {
            Target::Slide(topic) => prepared_slides::url_to_watch(topic)?,
            Target::Figure(name) => format!("../how-raft-works/#film-{name}"),
            Target::Page(name) => format!("../{name}/"),
        })
    }

    pub(super) fn name(self, words: &Words) -> &str {
        match self {
            Target::Slide(topic) => words.text(&format!("topic.{topic}.title")),
            Target::Figure(_) => words.text("how-raft-works.link"),
            Target::Page(name) => words.text(&format!("{name}.link")),
        }
    }
}
