//! Feeds randomly damaged traces and logs to the parser, and plays whatever it accepts. Nothing may
//! panic or hang. `cargo xtask test --all` sets `FUZZ_FACTOR` to try more inputs.

use super::reports::SAMPLES;
use super::*;

/// Values that are at the edge of what a field can hold, or that change the structure of a line.
const TOKENS: [&str; 22] = [
    "0",
    "-1",
    "18446744073709551615",
    "9223372036854775807",
    "-9223372036854775808",
    "99999999999",
    "1e300",
    "null",
    "",
    "{",
    "}",
    "\"",
    "\"event\"",
    "\\\"",
    "\n",
    "\r",
    "\x1b[",
    "철",
    "9999-12-31T24:59:60",
    "Feb 31 00:00:00",
    "23:59:59",
    "|",
];

/// Marsaglia's xorshift64.
pub(super) struct Rng(u64);

impl Rng {
    pub(super) fn new(seed: u64) -> Rng {
        Rng(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15))
    }

    pub(super) fn below(&mut self, bound: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 16) as usize % bound.max(1)
    }
}

/// Swaps, repeats and drops lines, and replaces words with other words or with [`TOKENS`].
fn damage(text: &str, rng: &mut Rng) -> Vec<u8> {
    let mut lines: Vec<String> = text.lines().skip(rng.below(3)).take(40).map(str::to_string).collect();
    let words: Vec<&str> = text.split(|character: char| !character.is_alphanumeric()).collect();
    for _ in 0..rng.below(12) {
        let (one, other) = (rng.below(lines.len()), rng.below(lines.len()));
        let Some(line) = lines.get(one).cloned() else { break };
        match rng.below(6) {
            0 => lines.swap(one, other),
            1 => lines.insert(other, line),
            2 => drop(lines.remove(one)),
            choice => {
                let is_separator = |character: char| !character.is_alphanumeric();
                let mut pieces: Vec<String> =
                    line.split_inclusive(is_separator).map(str::to_string).collect();
                let nth = rng.below(pieces.len());
                let word =
                    if choice == 3 { words[rng.below(words.len())] } else { TOKENS[rng.below(TOKENS.len())] };
                if let Some(piece) = pieces.get_mut(nth) {
                    *piece = word.to_string() + piece.trim_start_matches(char::is_alphanumeric);
                }
                lines[one] = pieces.concat();
            }
        }
    }
    let mut bytes = if rng.below(20) == 0 { packed(lines.join("\n")) } else { lines.join("\n").into_bytes() };
    bytes.truncate(rng.below(bytes.len() * 8));
    bytes
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn damaged_files_are_played_or_refused() {
    let runs = 2_000 * std::env::var("FUZZ_FACTOR").map_or(1_u64, |factor| factor.parse().expect("a number"));
    let append = |name: &str, state: &str| {
        let message = r#""msg":{"type":"MsgApp","from":"A","to":"B","term":1,"index":1,"entries":2},"log""#;
        line(70, state).replace("State", name).replace("\"log\"", message)
    };
    let trace = after_election(&["A leader 1 A 3 1"])
        + &append("Send", "A leader 1 A 3 1")
        + &append("Receive", "B follower 1 A 1 1")
        + &line(80, "B follower 1 A 3 3");
    let example = String::from_utf8_lossy(EXAMPLE);
    let samples = [&SAMPLES[..], &[&trace, &trace, &example]].concat();
    let mut played = 0;
    for seed in 1..=runs {
        let mut rng = Rng::new(seed);
        let sample = samples[rng.below(samples.len())];
        let files: Vec<File> = (0..=rng.below(3)).map(|_| file(damage(sample, &mut rng))).collect();
        let play = || {
            let Ok(mut recording) = Recording::open(&files) else { return 0 };
            let end = recording.run().end();
            let (seek, advance) = (ToWorker::Seek { at: Time::ZERO }, ToWorker::Advance { to: end });
            for request in [
                ToWorker::State,
                ToWorker::Timeline,
                ToWorker::Marks,
                seek,
                advance,
                ToWorker::Back(Stride::Raft),
            ] {
                recording.receive(request);
            }
            recording.leader_changes();
            1
        };
        played += std::panic::catch_unwind(play).unwrap_or_else(|_| panic!("seed {seed}"));
    }
    assert!(played > runs / 2, "only {played} inputs reached the analysis");
}
