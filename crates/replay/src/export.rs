//! Implements `replay --as`, which exports a run as a timeline (SVG, Mermaid or ShiViz), a script, a
//! share string or a trace. A recording can be exported only as a timeline.

use std::sync::Arc;

use anyhow::{Context, Result, anyhow, bail};
use clap::ValueEnum;

use driver::Driver;
use driver::script::{self, Unplayable};
use model::timeline::{TIMELINE_EVENTS_MAX, Timeline};
use model::wire::{FromWorker, Start, ToWorker};
use model::words::Words;
use scene::timeline::Diagram;
use scene::timeline::text_formats::{self, MERMAID_MAX};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use crate::english_texts::english;
use crate::report::{Source, frame_of, past_limits, read, report_skipped};
use crate::{Outcome, picture, print, print_stderr};

/// The most events and messages in an SVG file. Each takes several kilobytes of memory while it is drawn.
const PICTURE_MARKS_MAX: usize = 200_000;

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum ExportFormat {
    /// The timeline as an image
    Svg,
    /// The timeline as a Mermaid sequence diagram
    Mermaid,
    /// The timeline as a log for ShiViz
    Shiviz,
    /// A script that reproduces the run
    Script,
    /// The share string
    Run,
    /// The servers' events, one JSON object per line
    Trace,
}

pub fn print_as(form: ExportFormat, sources: &[String], has_limits: bool) -> Result<Outcome> {
    let words = english()?;
    let check_size = |marks: usize| {
        if has_limits && form == ExportFormat::Svg && marks > PICTURE_MARKS_MAX {
            let why = format!(
                "a picture holds {PICTURE_MARKS_MAX} events and messages, and this one has {marks} or more"
            );
            return Err(past_limits(&sources[0], why));
        }
        Ok(())
    };
    let render = |timeline: Timeline, words: &Words| {
        check_size(Diagram::mark_count(&timeline))?;
        picture_as(form, timeline, words).context("a recording can be printed as svg, mermaid or shiviz")
    };
    let shared = match read(sources, has_limits)? {
        Source::Run(shared) => {
            report_skipped(&driver::limits::skipped_commands(&shared.start));
            shared
        }
        // A script is exported as the run that it plays.
        Source::Script(script) => {
            let run = script.checked_run().map_err(|why| match why {
                Unplayable::TooLong(why, _) => past_limits(&sources[0], why),
                Unplayable::TooManyActions(why) => anyhow!("{}: {why}", sources[0]),
            })?;
            report_skipped(&run.skipped);
            SharedRun { engine: ENGINE, start: run.start }
        }
        Source::Recording(mut recording) => {
            check_size(recording.marks_min())?;
            let FromWorker::Timeline(timeline) = recording.receive(ToWorker::Timeline) else {
                bail!("the recording has no history");
            };
            return print_text(form, &render(timeline, &words.with_recording_overrides())?);
        }
    };
    let mut driver = Driver::new();
    let events = frame_of(driver.receive(ToWorker::Load(shared.start.clone())))?.event_count;
    if has_limits && events > TIMELINE_EVENTS_MAX && !matches!(form, ExportFormat::Script | ExportFormat::Run)
    {
        let why =
            format!("a timeline or a trace holds {TIMELINE_EVENTS_MAX} events, and this run has {events}");
        return Err(past_limits(&sources[0], why));
    }
    let text = match form {
        // Take the commands from the driver, because they include a game's opening.
        ExportFormat::Script => {
            let start = Start { commands: driver.commands().to_vec(), ..shared.start };
            script::write(&SharedRun { start, ..shared })
        }
        ExportFormat::Run => share::encode(&shared).unwrap_or_else(|| share::save(&shared)) + "\n",
        ExportFormat::Trace => driver.export_trace(),
        ExportFormat::Svg | ExportFormat::Mermaid | ExportFormat::Shiviz => {
            render(driver.timeline(events), &words)?
        }
    };
    print_text(form, &text)
}

fn picture_as(form: ExportFormat, timeline: Timeline, words: &Words) -> Option<String> {
    Some(match form {
        ExportFormat::Mermaid => text_formats::mermaid(&timeline, words),
        ExportFormat::Shiviz => text_formats::shiviz(&timeline, words),
        ExportFormat::Svg => picture::svg(&Diagram::new(Arc::new(timeline), Default::default()), words),
        ExportFormat::Script | ExportFormat::Run | ExportFormat::Trace => return None,
    })
}

fn print_text(form: ExportFormat, text: &str) -> Result<Outcome> {
    let length = text.chars().count();
    if form == ExportFormat::Mermaid && length > MERMAID_MAX {
        print_stderr(&format!(
            "replay: Mermaid draws at most {MERMAID_MAX} characters, and this diagram has {length}. \
             Raise `maxTextSize` in Mermaid's configuration, or share an earlier moment of the run."
        ));
    }
    print(text, Outcome::Kept)
}
