//! Generates the start screen of "Play your own Raft": a drop zone for trace files, and code snippets
//! that write such files. `your-raft.js` accepts the files, and the app then replaces this screen.

use anyhow::{Result, bail};
use model::wire::{FromWorker, ToWorker};
use model::words::Words;
use recording::Recording;
use scene::Form;

use super::html::Html;
use super::pages::without_script;
use super::picture;

/// The tracing snippet for each programming language.
const LINES: [(&str, &str); 4] = [
    ("Go", include_str!("../../../docs/your-raft/watch.go")),
    ("Python", include_str!("../../../docs/your-raft/watch.py")),
    ("Rust", include_str!("../../../docs/your-raft/watch.rs")),
    ("Java", include_str!("../../../docs/your-raft/watch.java")),
];

pub fn main(words: &Words) -> Result<Html> {
    let heading = Html::element("h1", &[("id", "heading")], say(words, "heading"));
    let choice =
        Html::element("div", &[("class", "choice-of-files")], Html::all([drop_zone(words)?, example(words)]));
    let stage = Html::all([choice, lines(words)]);
    Ok(Html::element(
        "main",
        &[("class", "play")],
        Html::all([
            Html::element("section", &[("id", "lesson")], Html::all([heading, without_script(words)])),
            Html::element("section", &[("id", "stage")], Html::element("div", &[("class", "yours")], stage)),
            Html::element("section", &[("id", "panels")], Html::default()),
        ]),
    ))
}

fn say(words: &Words, name: &str) -> Html {
    Html::text(words.text(&format!("your-raft.{name}")))
}

/// The drop zone. As a preview, it shows the example recording at the time of its violation.
fn drop_zone(words: &Words) -> Result<Html> {
    let FromWorker::Done(mut done) = Recording::example().receive(ToWorker::State) else {
        bail!("the example does not answer with a frame");
    };
    done.frame.packets.clear();
    let words = words.clone().of_recordings();
    let input = [("type", "file"), ("id", "files"), ("class", "unseen"), ("multiple", "")];
    let inside = Html::all([
        Html::void("input", &input),
        picture::picture(&done.frame, Form::Narrow, &words),
        Html::element("b", &[], say(&words, "drop")),
        Html::element("span", &[], say(&words, "reads")),
        Html::element("span", &[("class", "quiet")], say(&words, "stays")),
        Html::element("span", &[("id", "refused"), ("role", "status")], Html::default()),
    ]);
    Ok(Html::element(
        "label",
        &[("class", "drop"), ("data-reading", words.text("your-raft.reading"))],
        inside,
    ))
}

fn example(words: &Words) -> Html {
    let attributes = [("type", "button"), ("id", "example"), ("class", "big live")];
    Html::element("button", &attributes, say(words, "example"))
}

fn lines(words: &Words) -> Html {
    let text = words.text("your-raft.paste");
    let (before, after) = text.split_once("{language}").unwrap_or((text, ""));
    let word = [("type", "button"), ("id", "language"), ("class", "gold")];
    let sentence = Html::all([
        Html::text(before),
        Html::element("button", &word, Html::text(LINES[0].0)),
        Html::text(after),
    ]);
    let code = LINES.iter().enumerate().map(|(nth, (language, lines))| {
        let attributes =
            [("data-language", *language), ("tabindex", "0"), ("translate", "no"), ("hidden", "")];
        Html::element("pre", &attributes[..if nth == 0 { 3 } else { 4 }], Html::text(lines))
    });
    let copy = [("type", "button"), ("id", "copy-lines"), ("data-copied", words.text("your-raft.copied"))];
    let inside = Html::all([
        Html::element("p", &[("class", "sentence")], sentence),
        Html::element(
            "div",
            &[("class", "code")],
            Html::all(code.chain([Html::element("button", &copy, say(words, "copy"))])),
        ),
        Html::element("p", &[("class", "quiet")], say(words, "then")),
    ]);
    Html::element("div", &[("class", "lines")], inside)
}
