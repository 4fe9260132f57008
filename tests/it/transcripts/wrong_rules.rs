//! The last screen of each wrong word's comparison with the ends of its "Why?", and the verdict on each typical wrong answer.

use model::chain::Chain;
use model::frame::Frame;
use model::words::Words;
use scene::chain::{caption, heading, receipt};
use scene::rulebook::changes::Changes;
use scene::text::comparison;
use scene::text::concepts::Concept;
use scene::text::explanation::Reason;
use scene::text::harm::{cause_or_risk, conflicting_values};
use scene::text::promises::violation;
use scene::text::turning_point::{Side, decision};
use search::evidence::has_linearizable_history;

use super::{Row, Transcript, in_both_languages};
use crate::support::wrong_answers::GRADED;
use crate::support::wrong_words::{COMPARISONS, Comparison};

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_comparisons_are_up_to_date() {
    let mut transcript = Transcript::new("A `skipped` check is struck out.");
    for comparison in COMPARISONS.iter() {
        transcript.begin_case(&comparison.rule.to_string());
        transcript.episode(&in_both_languages(|words| {
            vec![("rule", Changes::of_frame(&comparison.last, words).text())]
        }));
        for (side, title) in [(Side::Correct, "Raft’s rule"), (Side::Changed, "Changed rule")] {
            transcript.text += &format!("{title}\n");
            transcript.text += &in_both_languages(|words| rows(comparison, side, words)).concat();
        }
        let Some(chain) = &comparison.chain else { continue };
        for (nth, title) in [(0, "first"), (chain.stops.len() - 1, "last")] {
            transcript.text += &format!("Why? The {title} stop\n");
            transcript.text += &in_both_languages(|words| rows_of_stop(chain, nth, words)).concat();
        }
    }
    transcript.compare("comparisons");
}

fn rows(Comparison { found, last: changed, .. }: &Comparison, side: Side, words: &Words) -> Vec<Row> {
    let correct: &Frame = changed.comparison.as_ref().expect("two runs");
    let clause = comparison::broken(changed, Some(found)).expect("a violation");
    let (lines, answer, verdict) = match side {
        Side::Correct => {
            let kept = comparison::kept(correct, changed, clause, words);
            let verdict = kept.as_ref().and_then(|it| it.verdict.clone());
            (comparison::lines(correct, changed, words), kept.map(|it| it.sentence), verdict)
        }
        Side::Changed => {
            let values = conflicting_values(changed, clause, words);
            (comparison::lines(changed, correct, words), Some(violation(clause, words).headline), values)
        }
    };

    let mut rows = Vec::new();
    if let Some(decided) =
        changed.turning_point.as_ref().and_then(|point| decision(point, changed, side, words))
    {
        rows.push(("decision", decided.line.text()));
        rows.extend(decided.check.iter().map(row_of_check));
    }
    rows.extend(lines.iter().map(|line| ("kept", line.text())));
    if side == Side::Changed {
        rows.extend(cause_or_risk(&changed.rules, clause, words).map(|text| ("cause", text)));
    }
    rows.push(("answer", answer.unwrap_or_default()));
    rows.extend(verdict.map(|text| ("", text)));
    rows
}

fn row_of_check(check: &Reason) -> Row {
    (if check.is_skipped { "skipped" } else { "check" }, check.text())
}

fn rows_of_stop(chain: &Chain, nth: usize, words: &Words) -> Vec<Row> {
    let heading = heading(chain, nth, words);
    let mut rows = vec![("heading", heading.sentence), ("", heading.explanation)];
    let stop = &chain.stops[nth];
    for (name, side, frame) in
        [("Raft", Side::Correct, &stop.correct), ("changed", Side::Changed, &stop.wrong)]
    {
        let caption = caption(chain, nth, side, words);
        let receipt = if nth == 0 { None } else { receipt(chain, frame, words) };
        let Some(receipt) = receipt else {
            rows.push((name, caption.decision));
            rows.extend(caption.reasons.iter().map(row_of_check));
            continue;
        };
        rows.push((name, if receipt.stands_alone { receipt.name } else { caption.decision }));
        rows.extend(receipt.told.into_iter().map(|(text, _)| ("was told", text)));
        rows.push(("has", receipt.has.join("; ")));
    }
    rows
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_verdicts_are_up_to_date() {
    let mut transcript = Transcript::new(
        "The grader's verdicts. `history` is what the independent checker says of the replies.",
    );
    for (code, found) in GRADED.iter() {
        transcript.begin_case(code);
        let Some(found) = found else {
            transcript.text += "  passes\n";
            continue;
        };
        let rows = in_both_languages(|words| {
            let verdict = violation(found.clause().expect("it fails"), words);
            let property = words.text(&Concept::of_promise(verdict.property).key()).to_string();
            vec![("answer", verdict.headline), ("", verdict.detail), ("violates", property)]
        });
        transcript.episode(&rows);
        transcript.text += match has_linearizable_history(&found.plan, found.at) {
            Some(true) => "  history  linearizable\n",
            Some(false) => "  history  not linearizable\n",
            None => "  history  undecided\n",
        };
    }
    transcript.compare("verdicts");
}
