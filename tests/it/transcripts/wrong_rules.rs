//! The last screen of each wrong word's comparison, and the verdict on each typical wrong answer.

use model::frame::Frame;
use model::words::Words;
use scene::rulebook::changes::Changes;
use scene::text::comparison;
use scene::text::concepts::Concept;
use scene::text::promises::violation;
use scene::text::turning_point::{Side, decision, risk_alone};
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
            (comparison::lines(changed, correct, words), Some(violation(clause, words).headline), None)
        }
    };

    let mut rows = Vec::new();
    let risk = if side == Side::Changed { risk_alone(changed, words) } else { None };
    if let Some(decided) = decision(changed, side, words).or(risk) {
        rows.extend(decided.line.map(|line| ("decision", line.text())));
        rows.extend(decided.check.map(|it| (if it.is_skipped { "skipped" } else { "check" }, it.text())));
    }
    rows.extend(lines.iter().map(|(_, line)| ("kept", line.text())));
    rows.push(("answer", answer.unwrap_or_default()));
    rows.extend(verdict.map(|text| ("", text)));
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
