//! Steps through the search's random runs, under right and wrong rules.

use driver::Driver;
use driver::script::Script;
use model::command::Command;
use model::frame::{Frame, Stride};
use model::rules::{Reads, Rule, Rules};
use model::time::Time;
use model::wire::{Start, ToWorker};
use search::{Rng, parallel_for_each};
use tests::sample_size;

/// Decision functions that are wrong in different ways.
const USER_CODE: [&str; 5] = [
    "fn grants_vote(candidate, me) { candidate.last_index % 2 == 0 }",
    "fn is_majority(count, servers) { count >= 2 }",
    "fn fits(previous, me) { previous.index % 3 != 2 }",
    "fn on_message(message, me) { if message.term > me.term { \"join\" } else { \"obey\" } }",
    "fn may_commit(entry, me) { true }",
];

/// A third of the runs have the right rules, a few have user code or leases, and the rest have one wrong
/// rule.
fn rules_of(seed: u32) -> Rules {
    let (wrong, nth) = (Rule::all_wrong().collect::<Vec<_>>(), seed as usize);
    match seed % 15 {
        0..5 => Rules::default(),
        5 => Rule::read_from("written", USER_CODE[nth / 15 % USER_CODE.len()]).expect("valid code").into(),
        6 => Rule::Reads(Reads::Lease).into(),
        _ => wrong[(nth / 15 * 9 + nth % 15) % wrong.len()].into(),
    }
}

/// Scripts with decisions that random runs hardly ever reach.
const RARE: [&str; 3] = [
    include_str!("../../scripts/a_leader_that_makes_way_sends_no_timeout_now.txt"),
    include_str!("../../scripts/a_hanging_leader_with_one_cut_link_makes_way.txt"),
    include_str!("../../scripts/a_server_on_its_way_out_can_still_lead.txt"),
];

/// A random run, at a random time before its last fault.
fn sampled_run(seed: u32) -> Start {
    let plan = search::run(seed, 600, rules_of(seed)).plan;
    let last_fault = plan
        .commands
        .iter()
        .rfind(|timed| timed.command == Command::HealAll)
        .map_or(0, |timed| timed.at.ms() as u64);
    plan.start(Time::from_ms(Rng::new(seed, 11).below(last_fault + 1) as i64))
}

/// Presses "Step forward" in random runs and in the [`RARE`] ones, and passes the seed and the frames before and
/// after each press to `check`.
pub fn for_each_step(check: impl Fn(u32, &Frame, &Frame) + Sync) {
    let random = sample_size(300, 1_000);
    parallel_for_each(0..random + RARE.len() as u32, |seed| {
        let (start, presses) = match seed.checked_sub(random) {
            Some(nth) => (Start { at: Time::ZERO, ..Script::read(RARE[nth as usize]).unwrap().run() }, 150),
            None => (sampled_run(seed), sample_size(50, 400)),
        };
        let last_command = start.commands.last().map_or(Time::ZERO, |timed| timed.at);
        let mut driver = Driver::new();
        let mut ask = |request| driver.receive(request).into_done().frame;
        let mut before = ask(ToWorker::Load(start));
        for _ in 0..presses {
            let after = ask(ToWorker::Step(Stride::Line));
            check(seed, &before, &after);
            // From here on, each press would only play ten more seconds of heartbeats.
            if before.at > last_command && after.lines.is_empty() {
                break;
            }
            before = after;
        }
    });
}
