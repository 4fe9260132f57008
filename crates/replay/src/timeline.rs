//! Implements `replay --as`, which exports a run as a timeline (SVG, Mermaid or ShiViz), a script, a
//! share string or a trace. A recording can be exported only as a timeline.

use std::sync::Arc;

use model::history::History;
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Words;
use scene::export::{self, MERMAID_MAX};
use scene::history::Picture;
use simulation::driver::Driver;
use simulation::script;
use simulation::share::{self, Shared};
use simulation::sim::ENGINE;

use crate::run::{Source, english, read};
use crate::{Ending, Result, picture, print};

pub fn print_as(form: &str, sources: &[String]) -> Result<Ending> {
    let words = english()?;
    let (shared, mut driver) = match read(sources)? {
        Source::Run(shared) => (shared, Driver::new()),
        // A script is exported as the run that it plays.
        Source::Script(script) => (Shared { engine: ENGINE, start: script.run() }, Driver::new()),
        Source::Recording(mut recording) => {
            let FromWorker::History(history) = recording.receive(ToWorker::History) else {
                return Err("the recording has no history".to_string());
            };
            let text = picture_as(form, history, &words.of_recordings());
            return print_text(form, &text.ok_or("a recording can be printed as svg, mermaid or shiviz")?);
        }
    };
    driver.receive(ToWorker::Load(shared.start.clone()));
    let text = match form {
        // Take the commands from the driver, because they include a game's opening.
        "script" => {
            let start = Start { commands: driver.commands().to_vec(), ..shared.start };
            script::write(&Shared { start, ..shared })
        }
        "run" => share::encode(&shared).unwrap_or_else(|| share::save(&shared)) + "\n",
        "trace" => driver.written(),
        _ => {
            let FromWorker::History(history) = driver.receive(ToWorker::History) else {
                return Err("the simulation has no history".to_string());
            };
            let forms = "use svg, mermaid, shiviz, script, run or trace";
            picture_as(form, history, &words).ok_or(format!("unknown form {form}: {forms}"))?
        }
    };
    print_text(form, &text)
}

fn picture_as(form: &str, history: History, words: &Words) -> Option<String> {
    Some(match form {
        "mermaid" => export::mermaid(&history, words),
        "shiviz" => export::shiviz(&history, words),
        "svg" => picture::svg(&Picture::new(Arc::new(history), false, None, words), words),
        _ => return None,
    })
}

fn print_text(form: &str, text: &str) -> Result<Ending> {
    let length = text.chars().count();
    if form == "mermaid" && length > MERMAID_MAX {
        eprintln!(
            "replay: Mermaid draws at most {MERMAID_MAX} characters, and this diagram has {length}. \
             Raise `maxTextSize` in Mermaid's configuration, or share an earlier moment of the run."
        );
    }
    print(text, Ending::Kept)
}
