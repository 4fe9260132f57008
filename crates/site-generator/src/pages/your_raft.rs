//! Generates the start screen of "Replay your Raft logs": a drop zone for trace files, and code snippets
//! that write such files. `your-raft.js` accepts the files, and the app then replaces this screen.

use anyhow::Result;
use maud::{Html, html};
use model::wire::ToWorker;
use model::words::Words;
use recording::Recording;
use scene::cluster::layout::Form;

use super::noscript_note;
use crate::stills;

/// The tracing snippet for each programming language.
const SNIPPETS: [(&str, &str); 4] = [
    ("Go", include_str!("../../../../docs/your-raft/watch.go")),
    ("Python", include_str!("../../../../docs/your-raft/watch.py")),
    ("Rust", include_str!("../../../../docs/your-raft/watch.rs")),
    ("Java", include_str!("../../../../docs/your-raft/watch.java")),
];

pub(super) fn main(words: &Words) -> Result<Html> {
    Ok(html! {
        main.play {
            section #lesson { h1 #heading { (words.text("your-raft.heading")) } (noscript_note(words)) }
            section #stage {
                div.yours {
                    div.choice-of-files {
                        (drop_zone(words)?)
                        button #example .big.live type="button" { (words.text("your-raft.example")) }
                    }
                    (snippets(words))
                }
            }
            section #panels {}
        }
    })
}

/// The drop zone. As a preview, it shows the example recording at the time of its violation.
fn drop_zone(words: &Words) -> Result<Html> {
    let mut done = Recording::example().receive(ToWorker::State).into_done();
    done.frame.packets.clear();
    let words = words.clone().with_recording_overrides();
    Ok(html! {
        label.drop data-reading=(words.text("your-raft.reading")) data-bytes-max=(recording::BYTES_MAX) {
            input #files .unseen type="file" multiple;
            (stills::picture(&done.frame, Form::Narrow, &words))
            b { (words.text("your-raft.drop")) }
            span { (words.text("your-raft.reads")) }
            span.quiet { (words.text("your-raft.stays")) }
            span #refused role="status" {}
        }
    })
}

fn snippets(words: &Words) -> Html {
    let text = words.text("your-raft.paste");
    let (before, after) = text.split_once("{language}").unwrap_or((text, ""));
    let (first, _) = SNIPPETS[0];
    html! {
        div.lines {
            p.sentence { (before) button #language .gold type="button" { (first) } (after) }
            div.code {
                @for (language, code) in SNIPPETS {
                    pre data-language=(language) tabindex="0" translate="no" hidden[language != first] {
                        (code)
                    }
                }
                button #copy-lines type="button" data-copied=(words.text("your-raft.copied")) {
                    (words.text("your-raft.copy"))
                }
            }
            p.quiet { (words.text("your-raft.then")) }
        }
    }
}
