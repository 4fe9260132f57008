//! Generates the start screen of "Replay your Raft logs": a drop zone for trace files, and code snippets
//! that write such files. `your-raft.js` accepts the files, and the app then replaces this screen.

use anyhow::{Result, bail};
use model::wire::{FromWorker, ToWorker};
use model::words::Words;
use recording::Recording;
use scene::cluster::layout::Form;

use super::noscript_note;
use crate::html::Html;
use crate::stills;

/// The tracing snippet for each programming language.
const SNIPPETS: [(&str, &str); 4] = [
    ("Go", include_str!("../../../../docs/your-raft/watch.go")),
    ("Python", include_str!("../../../../docs/your-raft/watch.py")),
    ("Rust", include_str!("../../../../docs/your-raft/watch.rs")),
    ("Java", include_str!("../../../../docs/your-raft/watch.java")),
];

pub fn main(words: &Words) -> Result<Html> {
    let heading = Html::element("h1", &[("id", "heading")], text_of(words, "heading"));
    let choice = Html::element(
        "div",
        &[("class", "choice-of-files")],
        Html::concat([drop_zone(words)?, example(words)]),
    );
    let stage = Html::concat([choice, snippets(words)]);
    Ok(Html::element(
        "main",
        &[("class", "play")],
        Html::concat([
            Html::element("section", &[("id", "lesson")], Html::concat([heading, noscript_note(words)])),
            Html::element("section", &[("id", "stage")], Html::element("div", &[("class", "yours")], stage)),
            Html::element("section", &[("id", "panels")], Html::default()),
        ]),
    ))
}

fn text_of(words: &Words, name: &str) -> Html {
    Html::text(words.text(&format!("your-raft.{name}")))
}

/// The drop zone. As a preview, it shows the example recording at the time of its violation.
fn drop_zone(words: &Words) -> Result<Html> {
    let FromWorker::Done(mut done) = Recording::example().receive(ToWorker::State) else {
        bail!("the example does not answer with a frame");
    };
    done.frame.packets.clear();
    let words = words.clone().with_recording_overrides();
    let input = [("type", "file"), ("id", "files"), ("class", "unseen"), ("multiple", "")];
    let content = Html::concat([
        Html::void("input", &input),
        stills::picture(&done.frame, Form::Narrow, &words),
        Html::element("b", &[], text_of(&words, "drop")),
        Html::element("span", &[], text_of(&words, "reads")),
        Html::element("span", &[("class", "quiet")], text_of(&words, "stays")),
        Html::element("span", &[("id", "refused"), ("role", "status")], Html::default()),
    ]);
    Ok(Html::element(
        "label",
        &[
            ("class", "drop"),
            ("data-reading", words.text("your-raft.reading")),
            ("data-bytes-max", &recording::BYTES_MAX.to_string()),
        ],
        content,
    ))
}

fn example(words: &Words) -> Html {
    let attributes = [("type", "button"), ("id", "example"), ("class", "big live")];
    Html::element("button", &attributes, text_of(words, "example"))
}

fn snippets(words: &Words) -> Html {
    let text = words.text("your-raft.paste");
    let (before, after) = text.split_once("{language}").unwrap_or((text, ""));
    let word = [("type", "button"), ("id", "language"), ("class", "gold")];
    let sentence = Html::concat([
        Html::text(before),
        Html::element("button", &word, Html::text(SNIPPETS[0].0)),
        Html::text(after),
    ]);
    let code = SNIPPETS.iter().enumerate().map(|(nth, (language, snippets))| {
        let attributes =
            [("data-language", *language), ("tabindex", "0"), ("translate", "no"), ("hidden", "")];
        Html::element("pre", &attributes[..if nth == 0 { 3 } else { 4 }], Html::text(snippets))
    });
    let copy = [("type", "button"), ("id", "copy-lines"), ("data-copied", words.text("your-raft.copied"))];
    let content = Html::concat([
        Html::element("p", &[("class", "sentence")], sentence),
        Html::element(
            "div",
            &[("class", "code")],
            Html::concat(code.chain([Html::element("button", &copy, text_of(words, "copy"))])),
        ),
        Html::element("p", &[("class", "quiet")], text_of(words, "then")),
    ]);
    Html::element("div", &[("class", "lines")], content)
}
