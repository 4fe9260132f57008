//! Verdicts, and the table and CSV that show them.

use dsl::{Argument, Program};
use grading::{Cell, Class, Table, Verdict, judge};
use model::decisions::{Decision, SIGNATURES};
use simulation::share;

use crate::{COMMIT, HALF, LANGUAGES, MAJORITY, folder, unjudged};

fn judged(class: &Class) -> Table {
    let verdicts = class.sources().into_iter().map(|source| (source, judge(source))).collect();
    Table::new(class, &verdicts, &LANGUAGES[0].words)
}

#[test]
fn a_failure_has_its_run_however_long_the_code_is() {
    let with = |text: String| HALF.replace("{ ", &format!("{{\n{text}\n"));
    let class = folder(&[
        ("a.txt", with("// 과반수인지 확인합니다.\n".repeat(60))),
        ("b.txt", with(format!("/* {} */", "x".repeat(3_000)))),
    ]);
    let table = judged(&class);
    for (row, is_short) in table.rows.iter().zip([true, false]) {
        let [Cell::Fails { run, fits_link, .. }] = &row.cells[..] else { panic!("{}", row.reason) };
        assert!(share::open(run).is_ok() && table.csv().contains(run));
        assert_eq!([*fits_link, share::decode(run).is_ok()], [is_short; 2]);
    }
}

#[test]
fn an_order_dropped_as_a_duplicate_is_not_reported_as_slow() {
    let table =
        judged(&folder(&[("a.txt", "fn already_done(request, client) { request.number <= client.last }")]));
    assert!(table.rows[0].reason.starts_with("already_done: A new order was dropped as a duplicate."));
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_lint_is_an_error_only_if_the_function_fails() {
    let code = |body: &str| format!("fn is_majority(count, servers) {{\n    {body}\n}}");
    let table = judged(&folder(&[
        ("a.txt", code("count > servers // 2")),
        ("b.txt", code("count * 2 > servers // 3/5")),
    ]));
    assert!(table.rows[0].reason.starts_with("2:21: is_majority: `//` begins a comment."));
    assert!(matches!(table.rows[0].cells[..], [Cell::Missing]));
    assert_eq!((table.rows[1].passed, table.rows[1].reason.as_str()), (1, ""));
}

/// Rounding up would accept the second function, which takes 2 of 4 servers for a majority.
#[test]
fn java_drops_the_fraction_before_it_rounds_up() {
    let java = |test: &str| format!("boolean isMajority(int count, int servers) {{ return {test}; }}");
    for (test, needed) in
        [("count > Math.ceil(servers / 2)", [3, 3]), ("count >= Math.ceil((servers + 1) / 2)", [2, 3])]
    {
        let class = folder(&[("a.java", java(test))]);
        let code = Program::compile(class.sources()[0], &SIGNATURES).unwrap();
        let is_majority = |count, servers| {
            code.call(Decision::IsMajority as usize, &[count, servers].map(Argument::Number)) == Some(1)
        };
        assert_eq!([4, 5].map(|servers| (1..).find(|count| is_majority(*count, servers)).unwrap()), needed);
    }
}

#[test]
fn the_columns_are_the_tasks_that_the_lecturer_chose() {
    let code = format!("{MAJORITY}\n{COMMIT}\nfn fits(previous, me) {{ ? }}");
    let class = folder(&[("a.txt", code)]).with_tasks(&[Decision::Confirmed, Decision::IsMajority]);
    assert_eq!((class.sources(), class.unassigned()), (vec![MAJORITY], vec!["fits", "may_commit"]));
    assert_eq!(
        unjudged(&class, &LANGUAGES[0]).csv(),
        "name,hold,is_majority,confirmed,harm,run\r\n\"a\",1,1,,\"\",\r\n"
    );
}

#[test]
fn a_missing_function_does_not_pass() {
    let all_pass =
        |other| unjudged(&folder(&[("a.txt", MAJORITY), ("b.txt", other)]), &LANGUAGES[0]).all_pass();
    assert_eq!([MAJORITY, COMMIT, ""].map(all_pass), [true, false, false]);
}

#[test]
fn names_stay_text_in_the_csv() {
    let table = unjudged(&folder(&[("=1+1.txt", MAJORITY), ("a,\"b\"\nc.txt", COMMIT)]), &LANGUAGES[0]);
    let rows =
        ["name,hold,is_majority,may_commit,harm,run", r#""'=1+1",1,1,,"","#, r#""a,""b""�c",1,,1,"","#];
    assert_eq!(table.csv(), rows.join("\r\n") + "\r\n");
}

#[test]
fn a_constant_outside_the_function_is_not_called_unknown() {
    let reason = |outside: &str| {
        let code = format!("{outside}\nfn is_majority(count, servers) {{ count > servers / TWO }}");
        unjudged(&folder(&[("a.txt", code)]), &LANGUAGES[0]).rows.remove(0).reason
    };
    for outside in ["TWO = 2", "const TWO: i64 = 2;", "static final int TWO = 2;", "const (\n\tTWO = 2\n)"] {
        assert!(reason(outside).contains("`TWO` is outside any function."), "{}", reason(outside));
    }
    for outside in ["// TWO = 2", "I divide by TWO.", "def other():\n    TWO = 2"] {
        assert!(reason(outside).contains("Unknown name `TWO`."), "{}", reason(outside));
    }
}

#[test]
fn abandoned_runs_are_mentioned_but_fail_nobody() {
    let class = folder(&[("a.txt", MAJORITY)]);
    let verdicts =
        class.sources().into_iter().map(|source| (source, Verdict::Passes { abandoned_runs: 3 })).collect();
    let table = Table::new(&class, &verdicts, &LANGUAGES[0].words);
    assert!(table.all_pass() && table.rows[0].reason.starts_with("is_majority: 3 runs were abandoned"));
}
