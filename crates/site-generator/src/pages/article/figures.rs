//! The article's figures. Each is a film whose script is in `crates/site-generator/films/`. The page has its captions,
//! its controls and a key picture of each run, and `article.js` fetches the films.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use anyhow::{Context, Result, anyhow, ensure};
use driver::{Driver, slide};
use maud::{Html, html};
use model::command::Command;
use model::frame::Frame;
use model::time::Time;
use model::wire::{Start, ToWorker};
use model::words::Words;
use scene::Scene;
use scene::text::headline::sentences;

use super::camera::Camera;
use super::text;
use crate::films::{Reel, Run, Scenario, Shot, Take, key_picture, shots};
use crate::stills;

macro_rules! scripts {
    ($($name:literal),* $(,)?) => { &[$(($name, include_str!(concat!("../../../films/", $name, ".txt")))),*] };
}

#[rustfmt::skip]
const SCRIPTS: &[(&str, &str)] = scripts![
    "opening", "no-leader", "one-order", "copies", "told", "takeover", "timers", "two-crowns", "roles", "returner",
    "append", "repair", "figure-7", "elect", "refusal", "survivor", "no-op", "figure-8", "lost-reply", "failover",
    "read", "snapshot", "forgotten", "members",
];

/// The comment in the script of a figure that plays its first part as soon as it is in view.
const STARTS: &str = "# Starts by itself.";

struct Film {
    name: &'static str,
    scenario: Scenario,
    /// Those of each run.
    shots: Vec<Vec<Shot>>,
    /// The frame at each stop of each run.
    frames: Vec<Vec<Frame>>,
    camera: Camera,
    starts: bool,
}

impl Film {
    /// The runs are the same in every language, so each script is played only once.
    fn all() -> Result<&'static [Film]> {
        static ALL: LazyLock<Result<Vec<Film>>> = LazyLock::new(|| {
            let play =
                |&(name, script)| Film::play(name, script).with_context(|| format!("films/{name}.txt"));
            SCRIPTS.iter().map(play).collect()
        });
        ALL.as_deref().map_err(|why| anyhow!("{why:#}"))
    }

    fn play(name: &'static str, script: &str) -> Result<Film> {
        let scenario = Scenario::read(script)?;
        let mut camera = Camera::of(script)?;
        let mut play = |run: &Run| {
            let mut driver = Driver::new();
            driver.receive(ToWorker::Load(run.start.clone()));
            driver.tell_as_one_episode();
            let stops: Vec<Time> = run.stops.iter().map(|stop| stop.at).collect();
            shots(driver, &stops, |frame| camera.draw(frame))
        };
        let shots = scenario.runs.iter().map(&mut play).collect::<Result<_>>()?;
        let at_stops = |run: &Run| {
            run.stops
                .iter()
                .map(|stop| stills::first_frame(Start { at: stop.at, ..run.start.clone() }))
                .collect()
        };
        let frames = scenario.runs.iter().map(at_stops).collect::<Result<_>>()?;
        let film = Film { name, scenario, shots, frames, camera, starts: script.contains(STARTS) };
        // A choice must not change the picture by itself.
        if let Some(shared) = film.scenario.shared_stops {
            let picture = |run| key_picture(film.scene_at(run, shared - 1), &Words::default());
            let is_same = (1..film.shots.len()).all(|run| picture(run) == picture(0));
            ensure!(is_same, "its runs differ at the stop at which the reader chooses");
        }
        Ok(film)
    }

    fn scene_at(&self, run: usize, stop: usize) -> &Scene {
        &self.shots[run].iter().filter(|shot| shot.is_stop).nth(stop).expect("each stop has a shot").scene
    }

    fn text<'a>(&self, name: &str, words: &'a Words) -> &'a str {
        text(&format!("film.{}.{name}", self.name), words)
    }

    /// The caption of a stop, with the name of the button that leads there. Its first sentence is bold.
    fn caption(&self, run: usize, nth: usize, words: &Words) -> Html {
        let picture = self.camera.describe(&self.frames[run][nth], words);
        let run = &self.scenario.runs[run];
        let stop = &run.stops[nth];
        let button = words.get(&format!("how-raft-works.film.{}.{}-button", self.name, stop.name));
        let since = nth.checked_sub(1).map(|before| run.stops[before].at);
        let is_since = |at: Time| since.is_some_and(|since| at > since) && at <= stop.at;
        let actions: Vec<&Command> =
            run.start.commands.iter().filter(|it| is_since(it.at)).map(|it| &it.command).collect();
        let harms = matches!(actions[..], [Command::Crash { .. }, ..] | [Command::Partition { .. }]);
        let sentences = sentences(self.text(&stop.name, words));
        html! {
            li data-picture=(picture) data-button=[button] data-harms[harms && button.is_some()] {
                b { (sentences[0]) } " " span { (sentences[1..].join(" ")) }
            }
        }
    }

    /// The address of a run in the sandbox.
    fn live(&self, run: &Run) -> Result<String> {
        let share = slide::share(run.start.clone())
            .with_context(|| format!("{} is too long for a link", self.name))?;
        Ok(format!("../sandbox/?{}s={share}", self.camera.parameters()))
    }

    /// The stops of a run after the shared ones, beside its last picture.
    fn branch(&self, nth: usize, words: &Words) -> Result<Html> {
        let run = &self.scenario.runs[nth];
        let first = self.scenario.shared_stops.unwrap_or(0);
        Ok(html! {
            div.branch {
                @if let Some(choice) = &run.choice { p.branch-name { (self.text(choice, words)) } }
                ol { @for stop in first..run.stops.len() { (self.caption(nth, stop, words)) } }
                div.key-picture role="img" aria-label=(self.camera.describe(&self.frames[nth][run.stops.len() - 1], words)) {
                    (Html::from_already_escaped(key_picture(self.scene_at(nth, run.stops.len() - 1), words)))
                }
                a.live-run href=(self.live(run)?) { (text("live", words)) }
            }
        })
    }

    fn choices(&self, words: &Words) -> Html {
        html! {
            @for choice in self.scenario.runs.iter().filter_map(|run| run.choice.as_ref()) {
                button type="button" { (self.text(choice, words)) }
            }
            @for (answer, is_right) in &self.scenario.guesses {
                button type="button" data-verdict=(text(if *is_right { "right" } else { "wrong" }, words)) {
                    (words.get(&format!("how-raft-works.film.{}.{answer}", self.name)).unwrap_or(answer))
                }
            }
        }
    }
}

pub(super) fn file_name(lang: &str) -> String {
    format!("films-{lang}.json")
}

/// The name and contents of the file with all films.
pub(crate) fn file(lang: &str, words: &Words) -> Result<(String, Vec<u8>)> {
    let mut reel = Reel::default();
    let mut record = |film: &Film| film.shots.iter().map(|shots| reel.record(shots, words)).collect();
    let takes: BTreeMap<_, Vec<Take>> = Film::all()?.iter().map(|film| (film.name, record(film))).collect();
    Ok((file_name(lang), serde_json::to_vec(&(reel, takes))?))
}

pub(super) fn figure(name: &str, words: &Words) -> Result<Html> {
    let film = Film::all()?.iter().find(|film| film.name == name);
    let film = film.with_context(|| format!("article.toml names {name}, which is no film"))?;
    let shared = film.scenario.shared_stops.unwrap_or(0);
    Ok(html! {
        figure.film id={ "film-" (name) } data-film=(name) data-starts[film.starts] {
            div.film-picture role="img" aria-label=(film.camera.describe(&film.frames[0][0], words)) { (Html::from_already_escaped(key_picture(film.scene_at(0, 0), words))) }
            div.captions {
                @if shared > 0 { ol { @for stop in 0..shared { (film.caption(0, stop, words)) } } }
                @for run in 0..film.shots.len() { (film.branch(run, words)?) }
            }
            div.film-controls {
                div.film-choices { (film.choices(words)) }
                div.stepper {
                    button.back type="button" aria-disabled="true" { (text("back", words)) }
                    input type="range" value="0" aria-label=(text("slider", words));
                    button.forward type="button" { (text("next", words)) }
                }
            }
            p.unseen role="status" {}
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_film_reaches_the_outcomes_that_its_script_names() {
        let failures = SCRIPTS.iter().filter_map(|&(name, script)| {
            Film::play(name, script).err().map(|why| format!("{name}: {why:#}"))
        });
        assert_eq!(Vec::from_iter(failures).join("\n"), "");
    }
}
