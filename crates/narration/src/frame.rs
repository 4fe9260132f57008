//! Builds a [`Frame`], the snapshot of servers, messages, clients and promises that the driver sends to
//! the page. [`super::machines`] adds the machines of lessons 1 and 2, and [`super::disk`] adds the
//! disks.

use model::command::Refusal;
use model::decisions;
use model::ids::{Ask, ClientId, Endpoint, Index, RequestNumber, ServerId};
use model::promise::PromiseId;
use model::shop::Item;
use raft::shop::{Account as ShopAccount, Outcome, Shop, Trade};
use raft::{
    Body, Effect, Entry as LogEntry, Event, Message, Node, Outbox, ReadResult, Reply, Role as NodeRole,
};
use simulation::order_tracker::Order;
use simulation::promise::{Promises, Verdict as PromiseVerdict};
use simulation::sim::{
    Answer as ClientAnswer, Client as SimClient, Content, Flight, Loss, MessageId, Request as SimRequest,
    Server as SimServer, Sim, quorum,
};

use super::changes::ChangeTracker;
use super::disk::disk;
use super::entries::{entry, kind_and_goods, shop_answer};
use super::ledger::Ledger;
use super::machines;
use super::rpc::rpc_fields;
use model::frame::{
    Account, Answer, Client, ClientAccount, DETAILED_CLIENTS_MAX, Entry, Frame, LOG_COLUMNS, Link,
    PACKETS_MAX, Packet, Progress, Promise, REQUESTS_MAX, Request, Role, SavedAnswer, Server, TIMELINES_MAX,
    Timer, Verdict, View,
};

/// The optional details that the page has asked to see.
#[derive(Clone, Copy, Default)]
pub struct Focus {
    /// The first log index to show, or `None` for the newest entries.
    pub columns: Option<u64>,
    /// The server whose disk to show. A single-server cluster always shows its disk.
    pub disk_of: Option<ServerId>,
}

/// Builds the parts of a frame that come from the simulation. The driver adds the rest, such as the
/// event list, the current step and the game state.
pub fn frame(
    sim: &Sim,
    promises: &Promises,
    ledger: &Ledger,
    tracker: &ChangeTracker,
    focus: Focus,
) -> Frame {
    let flights = sim.network().flights();
    let older = flights.len().saturating_sub(PACKETS_MAX);
    let crowded = sim.clients().len() > DETAILED_CLIENTS_MAX;
    Frame {
        at: sim.now(),
        event_count: sim.event_count(),
        servers: sim.servers().map(|(id, server)| self::server(sim, id, server, tracker, focus)).collect(),
        quorum: quorum(sim),
        first_column: focus.columns,
        hosts: machines::machine_views(sim, &tracker.crashes),
        load: machines::load(sim),
        packets: flights.skip(older).map(|(id, flight)| packet(sim, ledger, id, flight)).collect(),
        omitted_packets: older,
        links: sim
            .network()
            .faulty_links()
            .map(|(from, to, link)| Link { from, to, cut: link.cut, held: link.held })
            .collect(),
        clients: sim
            .clients()
            .iter()
            .map(|client| Client {
                account: with_open_trades(
                    displayed_account(sim, promises, ledger, client.id),
                    sim,
                    ledger,
                    client,
                ),
                ..self::client(client, ledger, crowded)
            })
            .collect(),
        accounts: sim
            .nodes()
            .map(|(id, node)| (id, node.shop()))
            .chain(machines::shops(sim))
            .flat_map(|(id, shop)| accounts(id, shop))
            .collect(),
        books: ledger.books.books(sim),
        answers: sim
            .nodes()
            .flat_map(|(id, node)| saved_answers(id, node, tracker))
            .chain(machines::saved_answers(sim))
            .collect(),
        promises: verdicts(sim, promises),
        rules: *sim.rules(),
        function_names: sim.rules().written.map(decisions::defined_function_names).unwrap_or_default(),
        prices: sim.options().prices,
        latency: sim.options().latency,
        sync: sim.options().sync,
        score: ledger.score(),
        crash_leader_refusal: sim.leader().is_none().then_some(Refusal::NoLeader),
        ..Frame::default()
    }
}

fn server(sim: &Sim, id: ServerId, server: &SimServer, tracker: &ChangeTracker, focus: Focus) -> Server {
    let shown = match &server.node {
        Some(node) => running_server(sim, id, server, node, focus.columns),
        None => crashed_server(sim, id, server, focus.columns),
    };
    let is_shown = focus.disk_of == Some(id) || sim.options().servers == 1;
    let disk = || disk(&server.disk, tracker.crashes.was_recovered(id), sim.options().money as i64);
    Server { disk: is_shown.then(disk), ..shown }
}

fn running_server(sim: &Sim, id: ServerId, server: &SimServer, node: &Node, columns: Option<u64>) -> Server {
    let last = node.log().last();
    let open = |peer: &ServerId| sim.network().is_open(Endpoint::Server(id), Endpoint::Server(*peer));
    Server {
        id,
        role: role(node.role()),
        has_vote: sim.members().contains(id),
        paused: server.paused,
        stays_down: false,
        term: node.term().0,
        voted_for: node.voted_for(),
        leader: node.leader(),
        last_index: last.index.0,
        last_term: last.term.0,
        durable_index: node.log().durable().0,
        commit_index: node.commit_index().0,
        applied: node.last_applied().0,
        snapshot: node.log().start().index.0,
        queue: queue(node),
        inbox: server.backlog_len() as u32,
        sends_to: sim.server_ids().into_iter().filter(|peer| *peer != id).filter(open).collect(),
        timer: server.election_timer().map(|timer| Timer { set: timer.set, due: timer.slot.due }),
        votes: node.votes().into_iter().collect(),
        progress: progress(node),
        log: last_entries(node.log().entries_from(Index(1))),
        earlier: entries_from(node.log().entries_from(Index(1)), columns),
        disk_speed: server.disk.speed,
        clock_rate: server.clock.rate(),
        lease_left: sim.lease_left(id),
        disk: None,
    }
}

fn crashed_server(sim: &Sim, id: ServerId, server: &SimServer, columns: Option<u64>) -> Server {
    let disk = server.disk.stored();
    let start = disk.snapshot.as_ref().map(|snapshot| snapshot.last).unwrap_or_default();
    let last = disk.records.last().map_or(start, |record| record.entry.id);
    let entries: Vec<LogEntry> = disk.records.iter().map(|record| record.entry).collect();
    Server {
        id,
        role: Role::Down,
        has_vote: sim.members().contains(id),
        paused: false,
        stays_down: refuses_to_start(sim, id, server),
        term: disk.term.0,
        voted_for: disk.voted_for,
        leader: None,
        last_index: last.index.0,
        last_term: last.term.0,
        durable_index: disk.synced.0,
        commit_index: 0,
        applied: 0,
        snapshot: start.index.0,
        queue: 0,
        inbox: 0,
        sends_to: Vec::new(),
        timer: None,
        votes: Vec::new(),
        progress: Vec::new(),
        log: last_entries(&entries),
        earlier: entries_from(&entries, columns),
        disk_speed: server.disk.speed,
        clock_rate: server.clock.rate(),
        lease_left: None,
        disk: None,
    }
}

/// Whether the server would refuse to restart from its disk. That logic lives in `Node`, so we start a
/// throwaway node and inspect its effects.
fn refuses_to_start(sim: &Sim, id: ServerId, server: &SimServer) -> bool {
    let options = sim.options();
    let mut node = Node::new(options.config(id, *sim.rules()), options.shop());
    let mut outbox = Outbox::new();
    node.handle(sim.now(), Event::Restart(server.disk.stored().clone()), &mut outbox);
    outbox.drain().any(|effect| matches!(effect, Effect::Halt))
}

pub(super) fn role(role: &NodeRole) -> Role {
    match role {
        NodeRole::Follower(_) => Role::Follower,
        NodeRole::PreCandidate(_) => Role::PreCandidate,
        NodeRole::Candidate(_) => Role::Candidate,
        NodeRole::Leader(_) => Role::Leader,
    }
}

fn progress(node: &Node) -> Vec<Progress> {
    let NodeRole::Leader(leader) = node.role() else { return Vec::new() };
    leader
        .progress()
        .map(|(server, known)| Progress { server, matched: known.match_index.0, next: known.next_index.0 })
        .collect()
}

fn queue(node: &Node) -> u32 {
    let NodeRole::Leader(leader) = node.role() else { return 0 };
    leader.queue().len() as u32
}

pub(super) fn last_entries(entries: &[LogEntry]) -> Vec<Entry> {
    entries[entries.len().saturating_sub(LOG_COLUMNS)..].iter().map(entry).collect()
}

fn entries_from(entries: &[LogEntry], first: Option<u64>) -> Vec<Entry> {
    let Some(first) = first else { return Vec::new() };
    let there = entries.iter().skip_while(|entry| entry.id.index.0 < first);
    there.take_while(|entry| entry.id.index.0 < first + LOG_COLUMNS as u64).map(entry).collect()
}

fn packet(sim: &Sim, ledger: &Ledger, id: MessageId, flight: &Flight) -> Packet {
    let (term, entries) = match &flight.content {
        Content::Message(Message { term, body: Body::AppendEntries { entries, .. } }) => {
            (Some(term.0), entries.len() as u32)
        }
        Content::Message(message) => (Some(message.term.0), 0),
        Content::Request(_) | Content::Read { .. } | Content::Reply { .. } => (None, 0),
    };
    Packet {
        id: id.0,
        kind: flight.content.kind(),
        term,
        from: flight.from,
        to: flight.to,
        sent: flight.sent,
        due: flight.due,
        delays: Vec::new(),
        held: flight.is_held(),
        cut: matches!(flight.loss, Some(Loss::Cut | Loss::AnswerLost | Loss::Chance))
            || !sim.network().is_open(flight.from, flight.to),
        granted: flight.content.granted(),
        entries,
        item: item(&flight.content),
        number: match &flight.content {
            Content::Request(request) => Some(request.number.0),
            Content::Reply { ask: Ask::Request(number), .. } => Some(number.0),
            _ => None,
        },
        answer: match &flight.content {
            Content::Reply { reply, .. } => reply_answer(reply),
            _ => None,
        },
        is_saved: match (&flight.content, flight.to) {
            (
                Content::Reply { ask: Ask::Request(number), reply: Reply::Outcome(_) },
                Endpoint::Client(client),
            ) => ledger.is_repeated(client, *number),
            _ => false,
        },
        rpc: rpc_fields(&flight.content),
    }
}

fn item(content: &Content) -> Option<Item> {
    match content {
        Content::Request(request) => Some(kind_and_goods(request.trade).1.item),
        Content::Message(Message { body: Body::AppendEntries { entries, .. }, .. }) => {
            entries.iter().rev().find_map(|entry| self::entry(entry).item)
        }
        _ => None,
    }
}

fn reply_answer(reply: &Reply) -> Option<Answer> {
    match reply {
        Reply::Outcome(outcome) => Some(shop_answer(*outcome)),
        Reply::Read(_) => None,
        Reply::Expired | Reply::Forgotten => Some(Answer::Expired),
        Reply::Accepted => Some(Answer::Accepted),
        Reply::Busy => Some(Answer::Busy),
        Reply::NotLeader { .. } => Some(Answer::NotLeader),
    }
}

fn displayed_account(sim: &Sim, promises: &Promises, ledger: &Ledger, client: ClientId) -> ClientAccount {
    let client_account =
        ledger.client_accounts().get(&client).cloned().unwrap_or_else(|| initial_account(sim, client));
    let is_cheated =
        promises.broken_at(PromiseId::DoneIsKept).is_some() && ledger.has_unapplied_acknowledgment(client);
    ClientAccount { has_violation: client_account.has_violation || is_cheated, ..client_account }
}

fn with_open_trades(
    mut account: ClientAccount,
    sim: &Sim,
    ledger: &Ledger,
    client: &SimClient,
) -> ClientAccount {
    for trade in ledger.open_trades(client) {
        let (Trade::Buy(goods) | Trade::Sell(goods)) = trade;
        let price = sim.options().prices.of(goods.item) * i64::from(goods.count);
        let is_affordable = account.open_purchases + price <= account.money + account.open_sales;
        match trade {
            Trade::Buy(_) if is_affordable => account.open_purchases += price,
            Trade::Buy(_) => {}
            Trade::Sell(_) => account.open_sales += price,
        }
    }
    account.open_purchases = account.open_purchases.min(account.money.max(0));
    account
}

/// A customer's initial account.
pub(crate) fn initial_account(sim: &Sim, client: ClientId) -> ClientAccount {
    let shop = sim.options().shop();
    shop.accounts().get(&client.owner()).map(|account| client_account(account, false)).unwrap_or_default()
}

pub(crate) fn client_account(account: &ShopAccount, is_harmed: bool) -> ClientAccount {
    ClientAccount {
        money: account.money,
        items: account.counts(),
        has_violation: is_harmed,
        ..ClientAccount::default()
    }
}

fn client(client: &SimClient, ledger: &Ledger, crowded: bool) -> Client {
    let limit = if crowded { TIMELINES_MAX } else { REQUESTS_MAX };
    let newest = client.requests.iter().rev().take(limit);
    Client {
        id: client.id,
        name: client.id.owner().name(),
        believed_leader: client.presumed_leader,
        requests: newest
            .enumerate()
            .map(|(nth, sent)| {
                let order = if nth < TIMELINES_MAX { ledger.order((client.id, sent.number)) } else { None };
                request(sent, order)
            })
            .collect(),
        last_view: client.last_view.as_ref().map(|(server, shown)| view(*server, shown)),
        last_stock: client.last_stock.as_ref().map(|(server, shown)| view(*server, shown)),
        last_read: client.reading.map(|reading| reading.target).unwrap_or_default(),
        account: ClientAccount::default(),
        loses_next_answer: client.loses_next_answer,
        retry_refusal: client.requests.is_empty().then_some(Refusal::NothingToRetry),
    }
}

fn view(server: ServerId, shown: &ReadResult) -> View {
    let account = &shown.account;
    View { server, as_of: shown.as_of.0, money: account.money, items: account.counts() }
}

fn request(request: &SimRequest, order: Option<&Order>) -> Request {
    let (kind, goods) = kind_and_goods(request.trade);
    Request {
        number: request.number.0,
        kind,
        item: goods.item,
        count: goods.count,
        waiting: request.waiting.is_some(),
        tries: request.tries,
        answer: request.answer.map(answer),
        timeline: order.map(|order| order.timeline).unwrap_or_default(),
        balance_seen: order.and_then(|order| order.balance_seen),
    }
}

pub(super) fn answer(answer: ClientAnswer) -> Answer {
    match answer {
        ClientAnswer::Outcome(outcome) => shop_answer(outcome),
        ClientAnswer::Accepted => Answer::Accepted,
        ClientAnswer::Expired => Answer::Expired,
        ClientAnswer::Busy => Answer::Busy,
        ClientAnswer::Unknown => Answer::Unknown,
    }
}

fn accounts(server: ServerId, shop: &Shop) -> Vec<Account> {
    let account = |(owner, account): (&model::shop::Owner, &raft::shop::Account)| Account {
        server,
        owner: owner.name(),
        money: account.money,
        items: account.counts(),
    };
    shop.accounts().iter().map(account).collect()
}

fn saved_answers(
    server: ServerId,
    node: &Node,
    tracker: &ChangeTracker,
) -> impl Iterator<Item = SavedAnswer> {
    let saved = move |client, number: &RequestNumber, outcome: &Outcome| SavedAnswer {
        server,
        client,
        number: number.0,
        answer: shop_answer(*outcome),
        index: tracker.saved_at(server, client, *number).map(|index| index.0),
    };
    let by_all = node.sessions().saved_replies().flat_map(move |(client, answers)| {
        let newest = answers.iter().skip(answers.len().saturating_sub(REQUESTS_MAX));
        newest.map(move |(number, outcome)| saved(client, number, outcome))
    });
    let by_leader = match node.role() {
        NodeRole::Leader(leader) => Some(leader.remembered()),
        _ => None,
    };
    let by_leader = by_leader.into_iter().flat_map(|replies| replies.iter()).rev().take(REQUESTS_MAX);
    by_all.chain(by_leader.map(move |((client, number), outcome)| saved(*client, number, outcome)))
}

pub(crate) fn verdicts(sim: &Sim, promises: &Promises) -> Vec<Promise> {
    let promise = |(name, verdict): (PromiseId, PromiseVerdict)| {
        let (verdict, broken_at) = match verdict {
            PromiseVerdict::Kept => (Verdict::Kept, None),
            PromiseVerdict::Waiting => (Verdict::Waiting, None),
            PromiseVerdict::Broken(at) => (Verdict::Broken, Some(at)),
        };
        Promise {
            name,
            verdict,
            broken_at,
            failed_clause: promises.failed_clause(name),
            not_checked: promises.not_checked(sim, name),
        }
    };
    let can_break = |name| name != PromiseId::QueueIsBounded || sim.rules().written.is_some();
    promises.verdicts().into_iter().filter(|(name, _)| can_break(*name)).map(promise).collect()
}
