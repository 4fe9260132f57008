//! Fuzz tests: no input may make the compiler or the interpreter panic, suggested fixes must not loop,
//! and the size limits must hold.

use written::{DEPTH_MAX, LIST_MAX, Program, SOURCE_MAX, STEPS_MAX, Slot};

use crate::chance::Chance;
use crate::decisions::codes;
use crate::signatures::{SIGNATURES, around, nth};

const PIECES: &[&str] = &[
    "fn",
    "let",
    "if",
    "else",
    "elif",
    "return",
    "true",
    "not",
    "while",
    "count",
    "servers",
    "copies",
    "me",
    "min",
    "sorted",
    "len",
    "x",
    "0",
    "1",
    "9999999999999999999999",
    "\"join\"",
    "'",
    "“",
    "(",
    ")",
    "{",
    "}",
    "[",
    "]",
    ",",
    ";",
    ".",
    ":",
    "?",
    "<",
    ">",
    "=",
    "==",
    "+",
    "-",
    "*",
    "/",
    "%",
    "!",
    "&",
    "||",
    "->",
    "\n",
    " ",
    "//",
    "/*",
    "*/",
    "#",
    "\u{feff}",
    "＝",
    "；",
    "과",
    "🙂",
    "@",
    "\\",
    "\0",
    "_",
    "0.5",
];

/// Applies suggested fixes until the source compiles, and then calls its functions. Returns false if it
/// reaches an error without a fix.
fn survives(mut source: String, chance: &mut Chance) -> bool {
    let mut repaired = Vec::new();
    loop {
        let mistake = match Program::read(&source, &SIGNATURES) {
            Ok(program) => {
                ask(program, chance);
                return true;
            }
            Err(mistake) => mistake,
        };
        assert!(source.get(mistake.place.range()).is_some(), "{source:?} {mistake:?}");
        assert!(!mistake.to_string().ends_with(": "), "{mistake:?} has no text");
        let Some(repair) = mistake.repair else { return false };
        // A fix never changes the text after the error, so the distance from the end identifies an error
        // across fixes.
        let rest = source.len() - mistake.place.end as usize;
        source = repair.apply(&source);
        let mistake = (rest, mistake.key, repair.text);
        assert!(!repaired.contains(&mistake), "{mistake:?} is not repaired: {source:?}");
        repaired.push(mistake);
    }
}

fn ask(program: Program, chance: &mut Chance) {
    let extremes = [i64::MIN, -1, 0, 1, 2, i64::MAX];
    for nth in 0..SIGNATURES.len() {
        let given: Vec<Slot> = (0..8)
            .map(|_| match chance.below(4) {
                0 => Slot::List(&extremes[..chance.below(7)]),
                _ => Slot::Number(extremes[chance.below(6)]),
            })
            .collect();
        assert_eq!(program.call(nth, &given).is_some(), program.explain(nth, &given).is_some());
    }
}

#[test]
fn random_texts_are_read() {
    let mut chance = Chance(3);
    for _ in 0..20_000 {
        let soup: Vec<&str> = (0..chance.below(30)).map(|_| chance.of(PIECES)).collect();
        survives(around("is_majority", &soup.join(" ")), &mut chance);
        survives(soup.concat(), &mut chance);
    }
}

/// Many edits mangle a name beyond recognition, so only about half of the edited sources can be fixed.
#[test]
fn random_edits_are_read() {
    let (mut chance, codes, mut right) = (Chance(4), codes(), 0);
    let edits = 40_000;
    for _ in 0..edits {
        let (_, code) = &codes[chance.below(codes.len())];
        let (begin, end) = (chance.below(code.len()), chance.below(code.len()));
        let mut edited = code.clone();
        match chance.below(4) {
            0 => drop(edited.remove(begin)),
            1 => edited.insert_str(begin, chance.of(PIECES)),
            2 => edited.insert_str(begin, &code[end..(end + 5).min(code.len())]),
            _ => edited.replace_range(begin..(begin + 3).min(code.len()), ""),
        }
        right += usize::from(survives(edited, &mut chance));
    }
    assert!(right > edits * 2 / 5, "{right} of {edits}");
}

#[test]
fn limits_hold() {
    let read = |text: &str| Program::read(text, &SIGNATURES).map_err(|mistake| mistake.key);
    let too_much = Err("written.too-much");
    assert_eq!(read(&"과".repeat(SOURCE_MAX)), too_much);
    for (open, close) in
        [("(", ")"), ("!", ""), ("- ", ""), ("min(1, ", ")"), ("true ? ", ": 1"), ("if true {", "}")]
    {
        let deep = |count: usize| {
            read(&around("is_majority", &[&open.repeat(count), "1", &close.repeat(count)].concat()))
        };
        assert_eq!(deep(SOURCE_MAX / 8), too_much, "{open}");
        assert_ne!(deep(DEPTH_MAX as usize / 2), too_much, "{open}");
    }
    let sum = |count: usize| around("committed", &["0", &" + 1".repeat(count)].concat());
    assert_eq!(read(&sum(STEPS_MAX)), too_much);
    let program = read(&sum(STEPS_MAX / 2 - 1)).expect("just short enough");
    assert_eq!(program.call(nth("committed"), &[]), Some(STEPS_MAX as i64 / 2 - 1));
    let (long, program) = (vec![1; 2 * LIST_MAX], read(&around("committed", "copies.len()")).expect("right"));
    assert_eq!(program.call(nth("committed"), &[Slot::List(&long)]), Some(LIST_MAX as i64));
}
