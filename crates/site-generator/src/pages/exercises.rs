//! Generates the frame of the page "Could these logs occur?". `www/exercises.js` fills in the solver's answers.

use model::words::Words;
use solver::practice::Question;

use super::noscript_note;
use crate::html::Html;

/// The text key and the logs of each example. The page opens with the first.
const EXAMPLES: [(&str, &str); 7] = [
    ("longer", "1 1 3 3 / 1 1 2 2 2 / 1 1 3 / 1 1 3 / 1 1"),
    ("no-votes", "1 1 1 1 / 1 1 2 2 / 1 1 3 / 1 1 4 / 1 1"),
    ("silent", "1 1 / 1 1 / 1 2"),
    ("later", "1 1 2 5 / 1 1 4 / 1 1 4 / 1 3 / 1"),
    (
        "figure-7",
        "L: 1 1 1 4 4 5 5 6 6 6 leader 8 / a: 1 1 1 4 4 5 5 6 6 / b: 1 1 1 4 / c: 1 1 1 4 4 5 5 6 6 6 6 \
         / d: 1 1 1 4 4 5 5 6 6 6 7 7 / e: 1 1 1 4 4 4 4 / f: 1 1 1 2 2 2 3 3 3 3 3",
    ),
    ("figure-8c", "S1: 1 2 4 leader 4 / S2: 1 2 / S3: 1 2 / S4: 1 / S5: 1 3"),
    ("figure-8e", "S1: 1 2 4 leader 4 / S2: 1 2 4 / S3: 1 2 4 / S4: 1 / S5: 1 3"),
];

pub fn main(words: &Words) -> Html {
    let word = |key: &str| words.get(&format!("exercises.{key}")).expect("pages.toml has this text");
    let text = |key: &str| Html::text(word(key));
    let empty = |tag, id| Html::element(tag, &[("id", id)], Html::default());
    let part = |class, parts: Vec<Html>| Html::element("div", &[("class", class)], Html::concat(parts));
    let button =
        |id, class| Html::element("button", &[("type", "button"), ("id", id), ("class", class)], text(id));
    let link = |id, class| Html::element("a", &[("id", id), ("class", class)], text(id));
    let select = |id, class, options: Vec<(&str, String)>| {
        let option = |(value, key): (&str, String)| Html::element("option", &[("value", value)], text(&key));
        let prompt = Html::element("option", &[("value", ""), ("hidden", "")], text(id));
        let options = Html::concat([prompt].into_iter().chain(options.into_iter().map(option)));
        Html::element("select", &[("id", id), ("class", class), ("aria-label", word(id))], options)
    };
    let opens_share = |class, key| {
        Html::element(
            "button",
            &[("type", "button"), ("class", class), ("popovertarget", "sharing")],
            text(key),
        )
    };
    let top = vec![
        Html::element("h1", &[("id", "heading")], text("heading")),
        part("modes live", vec![button("check-logs", ""), button("practice", "")]),
    ];
    let field = [
        ("id", "logs"),
        ("wrap", "off"),
        ("spellcheck", "false"),
        ("autocapitalize", "off"),
        ("aria-describedby", "mistake notation"),
    ];
    let input = vec![
        Html::element("label", &[("for", "logs")], text("input")),
        Html::element("textarea", &field, Html::text(&EXAMPLES[0].1.replace(" / ", "\n"))),
    ];
    let figure = Html::element(
        "div",
        &[("id", "figure"), ("tabindex", "0"), ("role", "group"), ("aria-label", word("picture"))],
        Html::concat([
            empty("div", "drawing"),
            Html::element("ul", &[("id", "spoken"), ("class", "unseen")], Html::default()),
        ]),
    );
    let choices = Html::element(
        "div",
        &[("id", "choices"), ("role", "group"), ("aria-labelledby", "task")],
        Html::default(),
    );
    let verdict = Html::element("p", &[("id", "verdict"), ("role", "status")], Html::default());
    let sharing = Html::concat([
        button("copy-link", ""),
        button("copy-code", ""),
        button("save-picture", ""),
        Html::element(
            "input",
            &[("id", "copied-text"), ("readonly", ""), ("aria-label", word("copied-text"))],
            Html::default(),
        ),
        Html::element(
            "p",
            &[("id", "copied"), ("role", "status"), ("data-done", words.text("share.copied"))],
            Html::default(),
        ),
    ]);
    let actions = vec![
        link("play", "main checking"),
        link("continue", "checking"),
        link("slide", "with-run"),
        button("check-answer", "main practising"),
        button("new-logs", "practising"),
        opens_share("without-run", "slide"),
        select("examples", "checking", EXAMPLES.map(|(key, logs)| (logs, format!("example.{key}"))).to_vec()),
        select(
            "questions",
            "practising",
            Question::ALL.map(|it| (it.name(), format!("question.{}", it.name()))).to_vec(),
        ),
        opens_share("share", "share"),
        Html::element("div", &[("id", "sharing"), ("popover", "")], sharing),
    ];
    let screen = vec![
        part("top", top),
        empty("p", "task"),
        noscript_note(words),
        part(
            "work",
            vec![
                part("input checking", input),
                Html::element("p", &[("id", "mistake"), ("role", "alert")], Html::default()),
                figure,
                choices,
            ],
        ),
        part("answer", vec![verdict, empty("ol", "rounds"), empty("div", "notes")]),
        part("actions live", actions),
    ];
    let help = |key: &str| Html::element("li", &[], text(&format!("help.{key}")));
    let notation =
        Html::element("ul", &[("id", "notation")], Html::concat(["logs", "names", "leader"].map(help)));
    let meaning = Html::element("ul", &[], Html::concat(["model", "safe", "not-found"].map(help)));
    let below = vec![
        Html::element("h2", &[], text("notation")),
        notation,
        Html::element("h2", &[], text("meaning")),
        meaning,
    ];
    Html::element("main", &[("id", "exercises")], Html::concat([part("sheet", screen), part("help", below)]))
}

#[cfg(test)]
mod tests {
    use solver::{Picture, Verdict};

    #[test]
    fn only_one_example_is_impossible() {
        for (key, logs) in super::EXAMPLES {
            let verdict = Picture::read(logs).unwrap().verdict();
            assert_eq!(matches!(verdict, Verdict::Possible(_)), key != "no-votes", "{key}");
        }
    }
}
