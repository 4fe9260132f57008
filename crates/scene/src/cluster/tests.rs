//! Hand-made frames that the unit tests of this crate share, and tests of `draw` as a whole.

use super::layout::Form;
use super::layout::Layout;
use super::majority::Majority;
use super::message::Look;
use super::*;
use crate::graphics::shape::{self, term_colour};
use crate::queries::{Mood, newest, servers_with_accounts};
use crate::selection::focus_target;
use crate::story_view::draw;
use crate::{Scene, paint};
use model::frame::{
    self, Account, Answer, Client, ClientAccount, DiskSpeed, Entry, EntryKind, Frame, Host, HostKind, Link,
    Load, MessageKind, Packet, Promise, Quorum, Request, RequestTimeline, Role, Server, Timer, Verdict, View,
};
use model::ids::{ClientId, Endpoint, ServerId};
use model::promise::PromiseId;
use model::rules::WebState;
use model::shop::Item;
use model::time::{Span, Time};
use model::words::Words;

fn id(index: u8) -> ServerId {
    ServerId::new(index)
}

fn entry(index: u64, term: u64) -> Entry {
    let buys = index > 1;
    Entry {
        index,
        term,
        kind: if buys { EntryKind::Buy } else { EntryKind::Empty },
        client: buys.then(|| ClientId::of_customer(1)),
        number: buys.then_some(index - 1),
        item: buys.then_some(Item::LegendarySword),
        count: buys.then_some(1),
    }
}

pub(crate) fn server(index: u8, role: Role, entries: u64, commit_index: u64) -> Server {
    let waits = matches!(role, Role::Follower | Role::Candidate);
    Server {
        id: id(index),
        role,
        has_vote: true,
        paused: false,
        stays_down: false,
        term: 2,
        voted_for: Some(id(0)),
        leader: Some(id(0)),
        last_index: entries,
        last_term: 2,
        durable_index: entries.saturating_sub(u64::from(index == 2)),
        commit_index,
        applied: commit_index,
        snapshot: 0,
        queue: 0,
        inbox: 0,
        sends_to: Vec::new(),
        timer: waits
            .then(|| Timer { set: Time::from_ms(1_000), due: Time::from_ms(5_000 + 300 * i64::from(index)) }),
        votes: vec![id(index)],
        progress: Vec::new(),
        earlier: Vec::new(),
        disk_speed: DiskSpeed::Usual,
        clock_rate: Default::default(),
        lease_left: None,
        disk: None,
        log: (1..=entries).map(|index| entry(index, if index < 4 { 1 } else { 2 })).collect(),
    }
}

fn client(number: u8, requests: Vec<Request>) -> Client {
    let id = ClientId::of_customer(number);
    Client {
        id,
        name: id.owner().name(),
        believed_leader: ServerId::new(0),
        requests,
        last_stock: None,
        last_read: Default::default(),
        last_view: None,
        account: ClientAccount::default(),
        loses_next_answer: number == 2,
        retry_refusal: None,
    }
}

fn in_flight(id: u64, kind: MessageKind, from: Endpoint, to: Endpoint) -> Packet {
    let granted =
        matches!(kind, MessageKind::AppendAnswer | MessageKind::VoteAnswer).then_some(id.is_multiple_of(2));
    let between_servers = matches!((from, to), (Endpoint::Server(_), Endpoint::Server(_)));
    Packet {
        id,
        kind,
        term: between_servers.then_some(2),
        from,
        to,
        sent: Time::from_ms(2_000),
        due: Time::from_ms(2_300 + 10 * id as i64),
        delays: Vec::new(),
        held: false,
        cut: false,
        granted,
        entries: u32::from(kind == MessageKind::Append),
        item: matches!(kind, MessageKind::Append | MessageKind::Request).then_some(Item::LegendarySword),
        number: (kind == MessageKind::Request).then_some(2),
        answer: (kind == MessageKind::Answer).then_some(Answer::Done),
        is_saved: false,
        rpc: Default::default(),
    }
}

fn request(number: u64, answer: Option<Answer>) -> Request {
    Request {
        number,
        kind: EntryKind::Buy,
        item: Item::LegendarySword,
        count: 1,
        waiting: answer.is_none(),
        tries: 1,
        answer,
        timeline: RequestTimeline::default(),
        balance_seen: None,
    }
}

/// Five servers: A leads term 2, D is a candidate, and E is down. Most kinds of messages are
/// in flight.
pub(crate) fn frame() -> Frame {
    let server_at = |index| Endpoint::Server(id(index));
    let cheolsu = Endpoint::Client(ClientId::of_customer(1));
    Frame {
        function_names: Default::default(),
        code: None,
        finale: None,
        what_if: None,
        summary: None,
        lesson: None,
        latency: Span::ZERO,
        sync: Span::ZERO,
        prices: Default::default(),
        at: Time::from_ms(2_150),
        end: Time::from_ms(2_150),
        event_count: 40,
        servers: vec![
            server(0, Role::Leader, 6, 5),
            server(1, Role::Follower, 6, 4),
            server(2, Role::Follower, 6, 4),
            server(3, Role::Candidate, 5, 4),
            server(4, Role::Down, 3, 3),
        ],
        quorum: Some(Quorum { votes: 3, copies: 3, commit: None, stuck: None }),
        packets: vec![
            in_flight(1, MessageKind::Heartbeat, server_at(0), server_at(1)),
            in_flight(2, MessageKind::Append, server_at(0), server_at(2)),
            in_flight(3, MessageKind::AppendAnswer, server_at(2), server_at(0)),
            in_flight(4, MessageKind::Vote, server_at(3), server_at(1)),
            in_flight(5, MessageKind::VoteAnswer, server_at(1), server_at(3)),
            in_flight(6, MessageKind::Request, cheolsu, server_at(1)),
            in_flight(7, MessageKind::Redirect, server_at(1), cheolsu),
            in_flight(8, MessageKind::Answer, server_at(0), cheolsu),
        ],
        hosts: Vec::new(),
        load: None,
        omitted_packets: 0,
        dropped: Vec::new(),
        slide_plan: Default::default(),
        links: Vec::new(),
        clients: vec![client(1, vec![request(2, None)]), client(2, vec![request(1, Some(Answer::Done))])],
        accounts: Vec::new(),
        books: None,
        answers: Vec::new(),
        promises: Vec::new(),
        rules: Default::default(),
        headline: None,
        episode: None,
        score: Default::default(),
        lines: Vec::new(),
        lines_reset: true,
        step: None,
        passed_steps: Vec::new(),
        outlook: None,
        challenge_moves: Vec::new(),
        first_column: None,
        game: None,
        operations: None,
        goal: None,
        tasks: Vec::new(),
        comparison: None,
        turning_point: None,
        recorded: None,
        measurements: None,
        evaluation: None,
        crash_leader_refusal: None,
        history: Default::default(),
    }
}

/// A has answered a retry of Cheolsu's second request from its reply cache. B has the reply too.
pub(crate) fn with_cache_hit() -> Frame {
    let (client, at) = (ClientId::of_customer(1), Time::from_ms(2_100));
    let saved = |(server, number)| frame::SavedAnswer {
        server: id(server),
        client,
        number,
        answer: Answer::Done,
        index: Some(number + 1),
    };
    let fact = frame::Fact::FindsInCache { server: id(0), client, number: 2 };
    let lines = vec![frame::EpisodeLine::new(1, at, frame::EventKind::AnswersFromCache, fact)];
    let episode = Some(frame::Episode { lines, ..Default::default() });
    let answers = [(0, 2), (0, 3), (1, 1), (1, 2)].map(saved).to_vec();
    Frame { packets: Vec::new(), answers, episode, ..frame() }
}

/// The same frame during a lesson's game.
fn in_lesson() -> Frame {
    let game = frame::Game {
        lesson: model::lesson::LessonId::MajorityQuorum,
        part: model::wire::Part::Game,
        chapter: None,
        main_button: None,
        parts: Vec::new(),
        current_part: model::frame::LessonPart::Problem,
        extra: None,
        switched: None,
        has_foreign_rules: false,
        has_detours: false,
        viewpoint: None,
        variant: None,
        endings: Vec::new(),
        switch: None,
        moves: Vec::new(),
        touch: Vec::new(),
        slider: None,
        commands: 0,
        last_command: Time::ZERO,
        ordered_at: None,
        waits: false,
        ending: None,
        speed_percent: None,
        pauses: false,
        named_servers: Vec::new(),
        is_off_course: false,
    };
    Frame { game: Some(game), ..frame() }
}

/// An idle machine.
fn host(id: ServerId, kind: HostKind) -> Host {
    Host {
        id,
        kind,
        up: true,
        users: 0,
        cpu: 0,
        memory: 0,
        disk: 0,
        network: 0,
        queue: 0,
        arrived: 0,
        answered: 0,
        p50_us: None,
        p99_us: None,
        crash: None,
    }
}

/// A single server close to saturation: its CPU is fully used, and requests are queueing.
pub(crate) fn one_machine() -> Frame {
    let server = Host {
        users: 95_000,
        cpu: 97,
        memory: 3,
        disk: 48,
        network: 4,
        queue: 1_234,
        arrived: 951,
        answered: 948,
        p50_us: Some(21_400),
        p99_us: Some(130_000),
        ..host(ServerId::SINGLE, HostKind::Server)
    };
    let load = Load { users: 95_000, arrived: 951, answered: 948, ..Load::default() };
    Frame {
        servers: Vec::new(),
        quorum: None,
        packets: Vec::new(),
        hosts: vec![server],
        load: Some(load),
        ..frame()
    }
}

/// Three web servers and a database. The second web server is down, and Cheolsu has viewed his
/// account through the third.
pub(crate) fn web_servers() -> Frame {
    let web =
        |number| Host { cpu: 48, users: 50_000, memory: 2, ..host(ServerId::web(number), HostKind::Web) };
    let down = Host { up: false, cpu: 0, users: 0, memory: 0, ..web(2) };
    let database = Host { disk: 65, cpu: 20, ..host(ServerId::DATABASE, HostKind::Database) };
    let load =
        Load { users: 100_000, web_servers: 3, arrived: 1_004, answered: 990, failed: 3, ..Load::default() };
    let hosts = vec![web(1), down, Host { queue: 12, ..web(3) }, database];
    let mut frame =
        Frame { servers: Vec::new(), quorum: None, packets: Vec::new(), hosts, load: Some(load), ..frame() };
    frame.clients[0].believed_leader = ServerId::web(3);
    frame.clients[1].believed_leader = ServerId::web(1);
    let items = [(Item::LegendarySword, 1)].into();
    frame.clients[0].last_view = Some(View { server: ServerId::web(3), as_of: 1, money: 90_000, items });
    frame
}

/// Cuts every link between two groups, in both directions.
pub(crate) fn cut_between(frame: &mut Frame, one: &[ServerId], other: &[ServerId]) {
    for a in one {
        for b in other {
            for (from, to) in [(*a, *b), (*b, *a)] {
                frame.links.push(Link {
                    from: Endpoint::Server(from),
                    to: Endpoint::Server(to),
                    cut: true,
                    held: false,
                });
            }
        }
    }
}

/// A heartbeat from A to B.
pub(crate) fn packet(sent_ms: i64, due_ms: i64) -> PacketShape {
    shape_of(MessageKind::Heartbeat, Endpoint::Server(id(0)), 1, sent_ms, due_ms)
}

/// A request from Cheolsu to the server with this index.
pub(crate) fn request_to(index: u8, sent_ms: i64, due_ms: i64) -> PacketShape {
    shape_of(MessageKind::Request, Endpoint::Client(ClientId::of_customer(1)), index, sent_ms, due_ms)
}

fn shape_of(kind: MessageKind, from: Endpoint, to: u8, sent_ms: i64, due_ms: i64) -> PacketShape {
    let frame = frame();
    let packet = Packet {
        sent: Time::from_ms(sent_ms),
        due: Time::from_ms(due_ms),
        ..in_flight(1, kind, from, Endpoint::Server(id(to)))
    };
    packet_shape(&packet, &Layout::of(&frame, Form::Wide), Look::Items).unwrap()
}

fn without_strips(frame: &Frame) -> Scene {
    let mut layout = Layout::of(frame, Form::Wide);
    layout.strips.clear();
    draw(frame, &layout)
}

#[test]
fn a_server_without_room_for_a_strip_has_a_pile_of_purchases() {
    let free_play = draw(&frame(), &Layout::of(&frame(), Form::Wide));
    assert!(free_play.strips.len() == 5 && free_play.servers.iter().all(|server| server.pile.is_empty()));
    let scene = without_strips(&in_lesson());
    assert_eq!(scene.servers.iter().map(|server| server.pile.len()).collect::<Vec<_>>(), [3, 3, 3, 3, 2]);
    assert!(!scene.servers[1].pile[0].is_unsynced && scene.servers[2].pile[0].is_unsynced, "C still writes");
}

#[test]
fn followers_look_at_the_leader_and_crashed_servers_have_no_timer() {
    let frame = frame();
    let scene = draw(&frame, &Layout::of(&frame, Form::Wide));
    let Face::Eyes(Gaze::Towards(direction)) = scene.servers[1].face else { panic!("B is awake") };
    assert!(direction.x < 0.0 && direction.y < 0.0, "A stands above B, to the left");
    assert_eq!(scene.servers[4].face, Face::Eyes(Gaze::Dead));
    let timed: Vec<bool> = scene.servers.iter().map(|server| server.timer.is_some()).collect();
    assert_eq!(timed, [false, true, true, true, false]);
}

#[test]
fn the_sockets_count_an_election_or_else_the_newest_purchase() {
    use majority::Counted::{Copies, Votes};
    let counted = |frame: &Frame| Majority::of_story(frame).map(|it| (it.counted, it.members));
    let mut frame = in_lesson();
    assert_eq!(counted(&frame), Some((Votes, vec![id(3)])));
    frame.servers[3].role = Role::Follower;
    let known = (0..5).map(|index| (id(index), if index < 3 { 6 } else { 5 })).collect();
    let commit = frame::CommitQuorum { leader: id(0), match_indexes: known, held_upto: 6, older_term: None };
    frame.quorum.as_mut().unwrap().commit = Some(commit);
    frame.servers[0].commit_index = 6;
    assert_eq!(counted(&frame), Some((Copies(6), vec![id(0), id(1), id(2)])), "a lesson keeps the count");
    assert_eq!(counted(&Frame { game: None, ..frame.clone() }), None);
    frame.quorum.as_mut().unwrap().commit.as_mut().unwrap().match_indexes.truncate(1);
    assert_eq!(counted(&frame), None, "a new leader does not know the copies yet");
    frame.servers[0].commit_index = 5;
    assert_eq!(counted(&frame), Some((Copies(6), vec![id(0)])));
}

#[test]
fn floor_is_dark_without_a_quorum() {
    let mut frame = frame();
    let term = |frame: &Frame| floors(frame, &Layout::of(frame, Form::Wide))[0].term;
    assert_eq!(term(&frame), Some(2));
    frame.quorum.as_mut().unwrap().stuck = Some(frame::Stuck::NoMajority { together: 2 });
    assert_eq!(term(&frame), None);
}

#[test]
fn a_victim_looks_shocked() {
    let mut frame = frame();
    frame.clients[0].account.has_violation = true;
    let scene = draw(&frame, &Layout::of(&frame, Form::Wide));
    assert_eq!((scene.clients[0].mood, scene.clients[1].mood), (Mood::Shocked, Mood::Happy));
}

#[test]
fn a_pair_that_is_cut_both_ways_loses_its_line_and_gets_two_walls() {
    let mut frame = frame();
    let layout = Layout::of(&frame, Form::Wide);
    let of_kind = |scene: &Scene, kind| scene.links.iter().filter(|link| link.kind == kind).count();
    assert_eq!(of_kind(&draw(&frame, &layout), LinkKind::Working), 10);
    cut_between(&mut frame, &[id(0)], &[id(1), id(2)]);
    let scene = draw(&frame, &layout);
    assert_eq!(of_kind(&scene, LinkKind::Working), 8);
    assert_eq!(of_kind(&scene, LinkKind::Cut), 4);
}

#[test]
fn two_way_partition_has_one_wall() {
    let walls = |parts: &[[&[u8]; 2]]| {
        let mut frame = frame();
        for part in parts {
            let [one, other] = part.map(|part| part.iter().copied().map(id).collect::<Vec<_>>());
            cut_between(&mut frame, &one, &other);
        }
        let scene = draw(&frame, &Layout::of(&frame, Form::Wide));
        let of_kind = |kind| scene.links.iter().filter(|link| link.kind == kind).count();
        (of_kind(LinkKind::Wall), of_kind(LinkKind::Cut))
    };
    assert_eq!(walls(&[[&[0, 1], &[2, 3, 4]]]), (1, 0));
    assert_eq!(walls(&[[&[0, 1], &[2, 3, 4]], [&[2], &[3]]]), (1, 2), "C and D are on the same side");
    // E is down, so it needs no walls of its own.
    assert_eq!(walls(&[[&[0, 2], &[1, 3, 4]]]), (0, 8), "they do not stand side by side");
    assert_eq!(walls(&[[&[0, 1], &[2, 3]]]), (0, 8), "E reaches both");
    assert_eq!(walls(&[[&[0], &[1, 2, 3, 4]]]), (0, 0), "A is an island");
}

/// Cheolsu's account on a server.
fn account(server: u8, money: i64) -> Account {
    let items = [(Item::LegendarySword, 0)].into();
    Account { server: id(server), owner: "Cheolsu".to_string(), money, items }
}

#[test]
fn the_right_corner_takes_whoever_else_was_named_last() {
    let mut frame = Frame { clients: (1..=4).map(|number| client(number, vec![])).collect(), ..frame() };
    frame.servers.iter_mut().for_each(|server| server.log.clear());
    let named = |number| {
        let fact = frame::Fact::GivesUp { client: ClientId::of_customer(number) };
        frame::EpisodeLine::new(1, frame.at, frame::EventKind::GivesUp, fact)
    };
    let seated = |numbers: &[u8]| {
        let episode =
            frame::Episode { lines: numbers.iter().copied().map(named).collect(), ..Default::default() };
        layout::seated_customers(&Frame { episode: Some(episode), ..frame.clone() })
    };
    assert_eq!(seated(&[]), [1, 2].map(ClientId::of_customer));
    assert_eq!(seated(&[3, 4, 1]), [1, 4].map(ClientId::of_customer));
}

#[test]
fn servers_that_disagree_on_a_balance_say_so() {
    let mut frame = frame();
    let balances = |frame: &Frame| {
        let scene = draw(frame, &Layout::of(frame, Form::Wide));
        scene.servers.iter().map(|server| server.speech.clone()).collect::<Vec<_>>()
    };
    frame.accounts = vec![account(0, 90_000), account(1, 100_000), account(2, 100_000)];
    frame.clients.truncate(1);
    frame.packets.clear();
    frame.servers.iter_mut().for_each(|server| server.applied = 4);
    let disputed = [90_000, 100_000, 100_000].map(|won| Some(Speech::Balance(won)));
    assert_eq!(balances(&frame)[..3], disputed);
    frame.servers[0].applied = 5;
    assert_eq!(balances(&frame)[..3], [None, None, None], "B and C are merely behind");
    frame.promises = vec![Promise {
        name: PromiseId::SameOrder,
        verdict: Verdict::Broken,
        broken_at: None,
        failed_clause: None,
        not_checked: None,
    }];
    assert_eq!(balances(&frame)[..3], disputed, "they went different ways");
}

#[test]
fn read_is_stale_if_the_most_current_server_differs() {
    let mut frame = frame();
    frame.accounts = vec![account(0, 90_000), account(1, 100_000)];
    let mut shown = |server: u8, money: i64| {
        let view = View { server: id(server), as_of: 4, money, items: [(Item::LegendarySword, 0)].into() };
        frame.clients[0].last_view = Some(view);
        let scene = draw(&frame, &Layout::of(&frame, Form::Wide));
        scene.clients[0].view.clone().expect("it was shown something")
    };
    let (old, new) = (shown(1, 100_000), shown(1, 90_000));
    assert!(old.is_stale && !new.is_stale, "A has applied most");
    assert_eq!((old.server, old.money), (id(1), 100_000));
    assert!(draw(&frame, &Layout::of(&frame, Form::Wide)).clients[1].view.is_none());
}

#[test]
fn accounts_are_in_the_database_or_in_each_web_server() {
    let mut frame = web_servers();
    assert_eq!(
        (servers_with_accounts(&frame), newest(&frame)),
        (vec![ServerId::DATABASE], Some(ServerId::DATABASE))
    );
    frame.hosts.iter_mut().for_each(|host| host.up = false);
    assert_eq!(
        (servers_with_accounts(&frame), newest(&frame)),
        (vec![ServerId::DATABASE], None),
        "it is down"
    );
    frame.rules.web_state = WebState::InWebServers;
    assert_eq!(
        (servers_with_accounts(&frame), newest(&frame)),
        ([1, 2, 3].map(ServerId::web).to_vec(), None)
    );
    assert_eq!(servers_with_accounts(&one_machine()), [ServerId::SINGLE]);
    assert_eq!(
        servers_with_accounts(&self::frame()),
        focus_target::ids(&self::frame()),
        "in a cluster everybody"
    );
}

#[test]
fn neighbouring_terms_differ_in_colour_and_zero_has_its_own() {
    assert_eq!(term_colour(0), 0);
    for term in 1..20 {
        assert_ne!(term_colour(term), 0);
        assert_ne!(term_colour(term), term_colour(term + 1));
    }
}

/// With only one symbol per customer, the refusal of a later request would look as if an earlier,
/// successful one had failed.
#[test]
fn crowd_customer_shows_a_symbol_per_request() {
    let mut frame = frame();
    let refused = request(2, Some(Answer::NotEnoughMoney));
    let asked = vec![request(3, None), refused, request(1, Some(Answer::Done))];
    frame.clients =
        (1..=6).map(|number| client(number, if number == 4 { asked.clone() } else { vec![] })).collect();
    let scene = draw(&frame, &Layout::of(&frame, Form::Wide));
    let symbols = |index: usize| {
        let group = paint::customers(&scene, &words("en")).remove(index);
        let shape::Content::Shapes(mut shapes) = group.content else { panic!("a customer is a group") };
        shapes.pop().expect("the sign comes last").content
    };
    assert_eq!(symbols(3), shape::Content::Text("✓✕?".to_string()));
    assert_eq!(symbols(0), shape::Content::Text(String::new()));
}

pub(crate) fn words(lang: &str) -> Words {
    let languages = model::words::toml_loader::load(&model::words::toml_loader::folder()).unwrap();
    let words = languages.into_iter().find(|language| language.lang == lang).unwrap().words;
    words.on_missing(model::words::panic_on_missing)
}

/// Uses each key as its text, so that a test can see which text was chosen.
pub(crate) fn keys() -> Words {
    Words::default().on_missing(|key| key.to_string().leak())
}
