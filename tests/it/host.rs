//! Tests that the JSON messages to a host page match the format in `docs/reference/host-api.md`.

use std::collections::BTreeMap;

use model::command::Refusal;
use model::frame::{
    Account, Answer, Client, ClientAccount, DiskSpeed, Entry, EntryKind, EventKind, Frame, Host, HostKind,
    Line, MessageKind, Packet, Promise, Request, RequestTimeline, Role, SavedAnswer, Server, Verdict, View,
};
use model::ids::{Endpoint, ServerId};
use model::promise::{NotChecked, PromiseId};
use model::shop::Item;
use model::time::Time;
use model::words::{plain, word};
use player::host::outgoing::{Error, Event, PageStatus, Ready, State};

use tests::{CHEOLSU, rule, words};

fn server_a() -> ServerId {
    ServerId::new(0)
}

fn frame() -> Frame {
    Frame {
        at: Time::from_us(12_345_678),
        end: Time::from_ms(20_000),
        event_count: 321,
        servers: vec![server()],
        packets: vec![packet()],
        hosts: vec![host()],
        clients: vec![client()],
        accounts: vec![account()],
        answers: vec![SavedAnswer {
            server: server_a(),
            client: CHEOLSU,
            number: 1,
            answer: Answer::Done,
            index: Some(3),
        }],
        promises: vec![
            promise(PromiseId::AtMostOnce, Verdict::Broken, Some(Time::from_us(11_000_999))),
            promise(PromiseId::ServesAgain, Verdict::Waiting, None),
        ],
        rules: rule("dedupe:off").into(),
        ..Frame::default()
    }
}

fn host() -> Host {
    Host {
        crash: None,
        id: ServerId::web(1),
        kind: HostKind::Web,
        up: true,
        users: 20_000,
        cpu: 10,
        memory: 1,
        disk: 0,
        network: 2,
        queue: 3,
        arrived: 200,
        answered: 199,
        p50_us: Some(1_400),
        p99_us: Some(4_001),
    }
}

fn server() -> Server {
    Server {
        id: server_a(),
        role: Role::Leader,
        has_vote: true,
        paused: false,
        stays_down: false,
        term: 3,
        voted_for: Some(server_a()),
        leader: Some(server_a()),
        last_index: 3,
        last_term: 3,
        durable_index: 3,
        commit_index: 2,
        snapshot: 0,
        queue: 0,
        inbox: 0,
        applied: 2,
        sends_to: vec![ServerId::new(1)],
        timer: None,
        votes: Vec::new(),
        progress: Vec::new(),
        log: vec![entry(1, EntryKind::Empty), entry(2, EntryKind::Open), entry(3, EntryKind::Buy)],
        earlier: Vec::new(),
        disk_speed: DiskSpeed::Usual,
        clock_rate: Default::default(),
        lease_left: None,
        disk: None,
    }
}

fn entry(index: u64, kind: EntryKind) -> Entry {
    let trade = kind == EntryKind::Buy;
    Entry {
        index,
        term: 3,
        kind,
        client: (kind != EntryKind::Empty).then_some(CHEOLSU),
        number: trade.then_some(1),
        item: trade.then_some(Item::LegendarySword),
        count: trade.then_some(1),
    }
}

fn packet() -> Packet {
    Packet {
        id: 77,
        kind: MessageKind::Answer,
        term: None,
        from: Endpoint::Server(server_a()),
        to: Endpoint::Client(CHEOLSU),
        sent: Time::from_us(12_300_000),
        due: Time::from_us(12_400_500),
        delays: Vec::new(),
        held: false,
        cut: false,
        granted: None,
        entries: 0,
        item: None,
        number: None,
        answer: Some(Answer::Done),
        is_saved: false,
        rpc: Default::default(),
    }
}

fn client() -> Client {
    let request = |number, waiting, answer| Request {
        balance_seen: None,
        number,
        kind: EntryKind::Buy,
        item: Item::LegendarySword,
        count: 1,
        waiting,
        tries: 1,
        answer,
        timeline: RequestTimeline::default(),
    };
    let [accepted_at, committed_at] = [9_001, 9_201].map(|ms| Some(Time::from_ms(ms)));
    let timeline = RequestTimeline { accepted_at, committed_at, replied_early: false };
    Client {
        id: CHEOLSU,
        name: "Cheolsu".into(),
        believed_leader: server_a(),
        requests: vec![request(2, true, None), Request { timeline, ..request(1, false, Some(Answer::Done)) }],
        last_stock: None,
        last_read: Default::default(),
        last_view: Some(View { server: server_a(), as_of: 4, money: 90_000, items: BTreeMap::new() }),
        account: ClientAccount::default(),
        loses_next_answer: false,
        retry_refusal: None,
    }
}

fn account() -> Account {
    let items = BTreeMap::from([(Item::LegendarySword, 1), (Item::MagicShield, 0)]);
    Account { server: server_a(), owner: "Cheolsu".into(), money: 90_000, items }
}

fn promise(name: PromiseId, verdict: Verdict, broken_at: Option<Time>) -> Promise {
    let not_checked = (verdict == Verdict::Waiting).then_some(NotChecked::NoMajority);
    Promise { name, verdict, broken_at, failed_clause: None, not_checked }
}

fn facts() -> PageStatus {
    PageStatus {
        version: "0.1.0",
        engine: 1,
        lang: "en".into(),
        lesson: Some("heartbeat"),
        playing: true,
        speed: Some(0.5),
        hash: "0123456789abcdef".into(),
    }
}

#[test]
fn the_state_has_the_promised_form() {
    let state = State::new(Some("mine".into()), facts(), &frame(), &words("en"));
    let json = serde_json::to_string_pretty(&state).expect("plain values");
    assert_eq!(
        json,
        include_str!("state.json").trim_end(),
        "docs/reference/host-api.md promises this form, so change both or neither"
    );
}

#[test]
fn absent_values_are_null() {
    let facts = PageStatus { lesson: None, ..facts() };
    let state = serde_json::to_value(State::new(None, facts, &frame(), &words("en"))).expect("plain values");
    assert!(state["ref"].is_null() && state["lesson"].is_null());
    assert!(state.get("ref").is_some() && state.get("lesson").is_some());
}

#[test]
fn the_text_of_an_entry_is_in_the_language_of_the_page() {
    let facts = PageStatus { lang: "ko".into(), ..facts() };
    let state = serde_json::to_value(State::new(None, facts, &frame(), &words("ko"))).expect("plain values");
    let texts: Vec<&str> =
        (0..3).filter_map(|nth| state["servers"][0]["log"][nth]["text"].as_str()).collect();
    assert_eq!(texts, ["텀 3의 시작", "철수: 세션 열기", "철수: 전설의 검 1개 구매"]);
}

fn line(kind: EventKind) -> Line {
    Line {
        stride: model::frame::Stride::StoryView,
        event_number: 5,
        at: Time::from_us(3_000_400),
        kind,
        server: Some(server_a()),
        client: None,
        text: "host.entry-buy".into(),
        args: [("name", word("name.Cheolsu")), ("count", plain(2)), ("item", word("item.magic-shield"))]
            .map(|(name, arg)| (name.to_string(), arg))
            .into(),
        key: true,
    }
}

fn json(message: &impl serde::Serialize) -> String {
    serde_json::to_string(message).expect("plain values")
}

#[test]
fn the_short_messages_have_the_promised_form() {
    assert_eq!(json(&Ready::new("0.1.0")), r#"{"playground":1,"ev":"ready","version":"0.1.0"}"#);
    assert_eq!(
        json(&Event::new(&line(EventKind::Commits), &words("en"))),
        r#"{"playground":1,"ev":"event","at":3001,"kind":"commits","server":"A","text":"Cheolsu: buy 2 × Magic Shield"}"#
    );
    assert_eq!(
        json(&Error::new(Some("r".into()), Refusal::NoLeader, "Nobody leads".into())),
        r#"{"playground":1,"ev":"error","ref":"r","code":"no-leader","text":"Nobody leads"}"#
    );
}
