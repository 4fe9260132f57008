//! Copies the fields of a message in flight into the frame.

use model::frame::{RPC_ENTRIES_MAX, ReadFields, RpcFields, TradeFields};
use model::ids::Ask;
use model::shop::{Item, ReadTarget};
use raft::{AppendResult, Body, Reply};

use super::entries::{entry, kind_and_goods};
use simulation::sim::Content;

pub(super) fn rpc_fields(content: &Content) -> RpcFields {
    let mut fields = RpcFields::default();
    match content {
        Content::Message(message) => return message_fields(&message.body),
        Content::Request(request) => {
            let (kind, goods) = kind_and_goods(request.trade);
            let first_outstanding = request.first_outstanding.0;
            fields.trade = Some(TradeFields { kind, count: goods.count, first_outstanding });
        }
        Content::Read { number, target: ReadTarget::Stock, .. } => {
            fields.read = Some(ReadFields::StockRequest { number: number.0 });
        }
        Content::Read { number, latest, .. } => {
            fields.read = Some(ReadFields::Request { number: number.0, latest: *latest });
        }
        Content::Reply { ask: Ask::Read(number), reply: Reply::Read(view) } => {
            let (number, as_of, money) = (number.0, view.as_of.0, view.account.money);
            let [swords, shields] = Item::ALL.map(|item| view.account.count(item));
            fields.read = Some(match view.target {
                ReadTarget::Account => ReadFields::Reply { number, as_of, money },
                ReadTarget::Stock => ReadFields::StockReply { number, as_of, swords, shields },
            });
        }
        Content::Reply { reply: Reply::NotLeader { leader }, .. } => fields.leader = *leader,
        Content::Reply { .. } => {}
    }
    fields
}

fn message_fields(body: &Body) -> RpcFields {
    let none = RpcFields::default();
    match body {
        Body::PreVote { last, .. } | Body::RequestVote { last } => {
            RpcFields { last: Some((*last).into()), ..none }
        }
        Body::TransferVote { last } => RpcFields { last: Some((*last).into()), is_transfer: true, ..none },
        Body::PreVoteReply { asked, .. } => RpcFields { asked_term: Some(asked.0), ..none },
        Body::AppendEntries { prev, entries, leader_commit: commit_index } => RpcFields {
            prev: Some((*prev).into()),
            entries: entries.iter().take(RPC_ENTRIES_MAX).map(entry).collect(),
            leader_commit: Some(commit_index.0),
            ..none
        },
        Body::AppendEntriesReply(AppendResult::Matched { upto }) => {
            RpcFields { matched: Some(upto.0), ..none }
        }
        Body::AppendEntriesReply(
            AppendResult::Refused { prev: index, hint } | AppendResult::Lost { matched: index, hint },
        ) => RpcFields { rejected: Some(index.0), hint: Some((*hint).into()), ..none },
        Body::Heartbeat { leader_commit: commit_index, matched, round } => RpcFields {
            leader_commit: Some(commit_index.0),
            matched: Some(matched.index.0),
            round: Some(round.0),
            ..none
        },
        Body::HeartbeatReply { round } => RpcFields { round: round.map(|round| round.0), ..none },
        Body::InstallSnapshot { snapshot } => RpcFields { last: Some(snapshot.last.into()), ..none },
        Body::RequestVoteReply { .. }
        | Body::AppendEntriesReply(AppendResult::OutOfDate)
        | Body::TimeoutNow => none,
    }
}
