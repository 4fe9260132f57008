//! The lessons' setups from earlier releases. Links from those releases are replayed with them, so they
//! must not change when a lesson does.

use model::command::{Command, Timed};
use model::ids::{ClientId, Endpoint, ServerId};
use model::lesson::LessonId;
use model::rules::{CheckQuorum, Rules};
use model::shop::{Item, Prices};
use model::time::{Span, Time};
use simulation::sim::Options;

use super::busy_shop::{BUYERS, shop_with};
use super::helpers::{A, B, C, CHEOLSU, D, E, YEONGHUI, buy};
use super::single_server::machines;
use super::{Setup, led_by_a};

/// Returns fixed delays for both directions of a link.
fn delays(one: Endpoint, other: Endpoint, there: Span, back: Span) -> [(Endpoint, Endpoint, Span); 2] {
    [(one, other, there), (other, one, back)]
}

pub(super) fn setup(lesson: LessonId) -> Setup {
    match lesson {
        LessonId::SingleServer => two_customers(machines(0, 1_000)),
        LessonId::StatelessWebServers => two_customers(machines(5, 100_000)),
        LessonId::WriteAheadLog => write_ahead_log(),
        LessonId::LeaderAndFollowers => {
            let prices = Prices { shield: 10_000, ..Prices::default() };
            let late = (Endpoint::Server(A), Endpoint::Server(E), Span::from_ms(700));
            let led = led_by_a(Options { money: 10_000, prices, ..Options::default() });
            Setup { delays: vec![late], sessions: vec![CHEOLSU], ..led }
        }
        LessonId::GenerationClock => {
            let rules = Rules { check_quorum: CheckQuorum::Off, ..Rules::default() };
            let options =
                Options { money: 50_000, client_timeout: Span::from_ms(9_000), ..Options::default() };
            Setup { rules, ..led_by_a(options) }
        }
        LessonId::MajorityQuorum => majority_quorum(),
        LessonId::HighWaterMark => high_water_mark(),
        LessonId::UpdateQueue => shop_with(BUYERS),
        LessonId::IdempotentReceiver => Setup { sessions: vec![CHEOLSU], ..led_by_a(Options::default()) },
        LessonId::Cloudflare2020 => {
            let rules = Rules { check_quorum: CheckQuorum::Off, ..Rules::default() };
            let (latency, patience) = (Span::from_ms(50), Span::from_ms(2_000));
            let options = Options {
                customers: 1,
                latency,
                jitter: Span::ZERO,
                client_timeout: patience,
                ..Options::default()
            };
            Setup { rules, ..led_by_a(options) }
        }
        _ => led_by_a(Options::default()),
    }
}

fn two_customers(setup: Setup) -> Setup {
    Setup { options: Options { customers: 2, ..setup.options }, ..setup }
}

fn write_ahead_log() -> Setup {
    let delay = Span::from_us(100_400);
    let links = [CHEOLSU, YEONGHUI].map(|id| delays(Endpoint::Client(id), Endpoint::Server(A), delay, delay));
    let begin = Time::from_ms(-3_000);
    Setup {
        options: Options {
            servers: 1,
            sync: Span::from_ms(100),
            sync_report: Span::from_ms(50),
            heartbeat: Span::from_ms(300),
            election: Span::from_ms(1_000),
            ..Options::default()
        },
        delays: links.concat(),
        begin,
        prelude: vec![Timed { at: begin, command: Command::TimeOut { server: A } }],
        sessions: vec![CHEOLSU, YEONGHUI],
        ..Setup::default()
    }
}

/// Before E crashes, all servers have entry 99. D has a slow link.
fn majority_quorum() -> Setup {
    let options = Options { queue_time: Span::from_ms(1), jitter: Span::ZERO, ..Options::default() };
    let server = |id: ServerId, there_ms, back_ms| {
        delays(Endpoint::Server(A), Endpoint::Server(id), Span::from_ms(there_ms), Span::from_ms(back_ms))
    };
    let customer =
        |id: ClientId| delays(Endpoint::Client(id), Endpoint::Server(A), Span::from_ms(1), Span::from_ms(2));
    let delays = [
        server(B, 14, 14),
        server(C, 14, 15),
        server(D, 239, 239),
        server(E, 14, 14),
        customer(CHEOLSU),
        customer(YEONGHUI),
    ];
    let begin = Time::from_ms(-75_000);
    let mut prelude = vec![Timed { at: begin, command: Command::TimeOut { server: A } }];
    for nth in 0..97 {
        let (client, item, count, server) = (CHEOLSU, Item::MagicShield, None, None);
        let command = match nth % 2 {
            0 => Command::Buy { client, item, count, server },
            _ => Command::Sell { client, item, count, server },
        };
        prelude.push(Timed { at: begin + Span::from_ms(3_000 + 700 * nth), command });
    }
    prelude.push(Timed { at: Time::from_ms(-2_000), command: Command::Crash { server: E } });
    Setup { options, delays: delays.concat(), begin, prelude, ..Setup::default() }
}

/// The logs of A, B and C end at entry 5, D's at 3 and E's at 4. The followers' acknowledgments are in
/// flight to A.
fn high_water_mark() -> Setup {
    let options = Options { heartbeat: Span::from_ms(3_000), entries_per_append: 1, ..Options::default() };
    let back = |(server, ms)| (Endpoint::Server(server), Endpoint::Server(A), Span::from_ms(ms));
    let network = |latency_ms, jitter_ms| Command::Network {
        loss_percent: None,
        latency_ms: Some(latency_ms),
        jitter_ms: Some(jitter_ms),
        reorder: None,
    };
    let cut = |to| Command::Cut { from: A, to, both: false };
    let heal = |to| Command::Heal { from: A, to, both: false };
    let shield = || buy(Item::MagicShield, Some(A));
    let begin_ms = -2_000;
    let prelude = [
        (begin_ms, network(2, 0)),
        (begin_ms, Command::TimeOut { server: A }),
        (-200, Command::Pace { heartbeat_ms: Some(1_000), election_ms: None, sync_ms: None }),
        (-72, shield()),
        (-67, cut(D)),
        (-57, shield()),
        (-47, cut(E)),
        (-47, shield()),
        (-25, heal(D)),
        (-25, heal(E)),
        (-25, network(100, 100)),
    ];
    Setup {
        options,
        delays: [(B, 120), (C, 130), (D, 140), (E, 150)].map(back).to_vec(),
        begin: Time::from_ms(begin_ms),
        prelude: prelude.map(|(ms, command)| Timed { at: Time::from_ms(ms), command }).to_vec(),
        sessions: vec![CHEOLSU],
        ..Setup::default()
    }
}
