//! The words and pictures of a counterexample's stops. They come from the frames of the run, except for the
//! sentence that tells the way to the harm.

mod receipt;

use crate::slide::panels::Panels;
use model::chain::{Chain, Input, Stop};
use model::frame::{EventKind, Frame, MessageKind, Pin, Role};
use model::ids::{Endpoint, ServerId};
use model::promise::PromiseId;
use model::words::{Words, plain};

use crate::queries::partition_groups;
use crate::ring_and_logs::{self, Focus, Viewport};
use crate::rulebook::note::is_cost;
use crate::selection::message::rpc_name;
use crate::text::Wording;
use crate::text::explanation::{RuleLine, pins, rule_line};
use crate::text::harm::certain_cause;
use crate::text::headline::{headline, of_line};
use crate::text::labels::{self, args};
use crate::text::promises::violation;
use crate::text::turning_point::{Decision, Side, decision};
pub use receipt::{Receipt, receipt};

/// Whether the chain is about a correct variant, and shows no failure.
pub fn has_only_cost(chain: &Chain) -> bool {
    is_cost(&chain.stops[0].wrong.rules, chain.clause)
}

/// The short name of a stop, for its button.
pub fn label(chain: &Chain, nth: usize, words: &Words) -> String {
    match &chain.stops[nth].wrong.step {
        _ if nth == 0 => words.fill("chain.decision", &args([("server", plain(chain.point.server))])),
        None => violation(chain.clause, words).headline,
        Some(step) => match &step.explanation {
            Some(explanation) => words.fill(&explanation.decision, &explanation.args),
            None => words.fill(&step.line.text, &step.line.args),
        },
    }
    .trim_end_matches('.')
    .to_string()
}

/// The heading of a stop, and the line below it.
pub fn heading(chain: &Chain, nth: usize, words: &Words) -> Wording {
    let Stop { wrong: frame, correct } = &chain.stops[nth];
    let server = ("server", plain(chain.point.server));
    let (title, lead) = if nth == 0 {
        let key = if has_only_cost(chain) { "chain.heading-cost" } else { "chain.heading" };
        (words.fill(key, &args([server])), Some(input(chain, words)))
    } else if nth + 1 == chain.stops.len() {
        let text = violation(chain.clause, words);
        let cause = certain_cause(&frame.rules, chain.clause, words);
        return Wording { sentence: text.headline, explanation: cause.map_or(text.detail, str::to_string) };
    } else {
        let ms = frame.at.since(chain.stops[0].wrong.at).ms();
        let seconds = ("seconds", plain(format!("{}.{}", ms / 1_000, ms % 1_000 / 100)));
        let key = if ms < 100 { "chain.at-once" } else { "chain.later" };
        (words.fill(key, &args([server, seconds])), None)
    };
    let on_both_sides =
        faults(frame, words).into_iter().filter(|fault| faults(correct, words).contains(fault));
    Wording {
        sentence: title,
        explanation: lead.into_iter().chain(on_both_sides).collect::<Vec<_>>().join(" "),
    }
}

fn input(chain: &Chain, words: &Words) -> String {
    let mut values = args([("server", plain(chain.point.server))]);
    if let Input::Message { kind, from } = chain.input {
        let (kind, from) = (rpc_name(kind, true, words), labels::place(from, words));
        values.extend(args([("kind", plain(kind)), ("from", plain(from))]));
    }
    words.fill(&format!("chain.input.{}", <&str>::from(chain.input)), &values)
}

/// The faults in force, which the logs alone do not show.
fn faults(frame: &Frame, words: &Words) -> Vec<String> {
    let down: Vec<ServerId> =
        frame.servers.iter().filter(|server| server.role == Role::Down).map(|server| server.id).collect();
    let values = args([("servers", plain(letters(&down, ", "))), ("count", plain(down.len()))]);
    let down = (!down.is_empty()).then(|| words.fill("chain.down", &values));
    let groups: Vec<String> = partition_groups(frame).iter().map(|group| letters(group, "·")).collect();
    let network = match &groups[..] {
        [first, others @ ..] if !others.is_empty() => {
            let values = args([("first", plain(first)), ("others", plain(others.join(", ")))]);
            Some(words.fill("chain.split", &values))
        }
        _ => frame.links.iter().any(|link| link.cut).then(|| words.text("chain.cut").to_string()),
    };
    down.into_iter().chain(network).collect()
}

fn letters(servers: &[ServerId], separator: &str) -> String {
    servers.iter().map(ServerId::to_string).collect::<Vec<_>>().join(separator)
}

/// The sentence below one side's picture, with its reasons.
pub fn caption(chain: &Chain, nth: usize, side: Side, words: &Words) -> RuleLine {
    let stop = &chain.stops[nth];
    let frame = if side == Side::Changed { &stop.wrong } else { &stop.correct };
    if nth == 0
        && let Some(decided) = decision(&chain.point, &stop.wrong, side, words)
    {
        return caption_of_decision(decided, frame, words);
    }

    let wording = match rule_line(frame, words) {
        // The Story view's words for a reply may praise the shop, although the reply is the trouble here.
        Some(_)
            if let Some(step) = frame.step.as_ref().filter(|step| step.line.kind == EventKind::Learns) =>
        {
            of_line(&step.line, words)
        }
        Some(line) => return line,
        None if nth == 0 => {
            Wording::alone(words.fill("chain.nothing", &args([("server", plain(chain.point.server))])))
        }
        None if nth + 1 == chain.stops.len() && side == Side::Changed => {
            Wording::alone(violation(chain.clause, words).headline)
        }
        None => headline(frame, words).unwrap_or_default(),
    };
    RuleLine::plain(wording.sentence, wording.explanation)
}

fn caption_of_decision(
    Decision { line, is_introduction, check }: Decision,
    frame: &Frame,
    words: &Words,
) -> RuleLine {
    match check {
        // A phone hides the correct side's reasons, which would leave only the introduction.
        Some(check) if is_introduction && !check.is_skipped => {
            RuleLine::plain(format!("{} {}", line.text(), check.text()), String::new())
        }
        _ => {
            let source =
                if is_introduction { None } else { rule_line(frame, words).and_then(|it| it.source) };
            RuleLine { decision: line.text(), source, reasons: Vec::from_iter(check) }
        }
    }
}

/// One side of a stop as an inline `<svg>` element of this size in pixels.
pub fn picture(
    chain: &Chain,
    nth: usize,
    frame: &Frame,
    (width, height): (f64, f64),
    words: &Words,
) -> String {
    let viewport =
        Viewport { has_large_type: false, ..Viewport::of_still(width, height, panels(chain, nth)) };
    let mut frame = frame.clone();
    // Beside a refused vote, the tick of a pre-vote would read as a second vote.
    if !concerns_pre_vote(&chain.stops[nth]) {
        frame.packets.retain(|packet| !is_pre_vote(packet.kind));
    }
    // Both sides were the same until the decision, so another server's vote may itself come from the wrong rule.
    if nth == 0 {
        let decider = Endpoint::Server(chain.point.server);
        frame.packets.retain(|packet| packet.kind != MessageKind::VoteAnswer || packet.from == decider);
    }
    ring_and_logs::picture(&frame, viewport, Focus { is_explained: true, ..Focus::default() }, words)
}

fn is_pre_vote(kind: MessageKind) -> bool {
    matches!(kind, MessageKind::PreVote | MessageKind::PreVoteAnswer)
}

fn concerns_pre_vote(stop: &Stop) -> bool {
    let mut steps = stop.wrong.step.iter().chain(&stop.correct.step);
    steps.any(|step| {
        step.line.kind == EventKind::StartsPreVote || step.arrival.is_some_and(|it| is_pre_vote(it.kind))
    })
}

/// Both sides show the same panel: the ring if the counterexample is only about elections or has one server,
/// and otherwise the logs.
fn panels(chain: &Chain, nth: usize) -> Panels {
    let Stop { wrong, correct } = &chain.stops[nth];
    let ring = chain.clause.promise() == PromiseId::OneLeaderPerTerm
        || wrong.servers.len() == 1
        || wrong.servers.iter().chain(&correct.servers).all(|server| server.last_index == 0);
    let caches = pins(wrong).chain(pins(correct)).any(|pin| matches!(pin, Pin::CacheRow { .. }));
    Panels { ring, logs: !ring, caches, figure: None }
}
