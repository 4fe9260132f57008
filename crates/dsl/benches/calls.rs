//! Benchmarks calls to compiled decision functions. Their speed matters because a hunt calls them in
//! every run. Run with `cargo bench -p dsl`.

// Benchmarks run natively only.
#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    divan::main();
}

#[cfg(not(target_arch = "wasm32"))]
#[path = "../tests/it/signatures.rs"]
mod signatures;

#[cfg(not(target_arch = "wasm32"))]
mod call {
    use divan::{Bencher, black_box};
    use dsl::{Argument, Program};

    use crate::signatures::{SIGNATURES, nth, wrap_body};

    fn measure(bencher: Bencher, name: &str, body: &str, arguments: &[Argument]) {
        let (program, nth) =
            (Program::compile(&wrap_body(name, body), &SIGNATURES).expect("right code"), nth(name));
        bencher.bench(|| program.call(nth, black_box(arguments)));
    }

    #[divan::bench]
    fn grants_vote(bencher: Bencher) {
        let body = "if me.voted_for != 0 && me.voted_for != candidate.id { return false; }
            if candidate.last_term != me.last_term { return candidate.last_term > me.last_term; }
            candidate.last_index >= me.last_index";
        measure(bencher, "grants_vote", body, &[2, 5, 17, 0, 5, 16].map(Argument::Number));
    }

    #[divan::bench]
    fn committed(bencher: Bencher) {
        let body = "let sorted = copies.sorted(); sorted[(copies.len() - 1) / 2]";
        measure(bencher, "committed", body, &[Argument::List(&[17, 17, 15, 12, 16])]);
    }

    #[divan::bench]
    fn on_message(bencher: Bencher) {
        let body = r#"if message.term > me.term { return "join"; }
            if message.term < me.term { return "refuse"; }
            "obey""#;
        measure(bencher, "on_message", body, &[5, 5].map(Argument::Number));
    }
}
