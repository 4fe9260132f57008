//! Records what the home page shows before the app has loaded: the arrival, and the answer to each of the two buttons.
//! `www/early-home.js` plays them.

use std::sync::LazyLock;

use anyhow::{Result, anyhow, bail};
use driver::Driver;
use model::frame::Frame;
use model::time::Time;
use model::wire::{Start, ToWorker};
use model::words::Words;
use player::host::url_params::Page;
use player::steady_playback::SteadyPlayback;
use player::{EarlyButton, Situation, episode};
use scene::cluster::layout::{Form, Layout};
use scene::story_view::draw;
use serde::Serialize;

use crate::Files;
use crate::films::{Reel, Shot, Take};
use crate::stills::{self, frame};

/// The interval of the animation frames that the pacer is given.
const TICK_MS: u32 = 16;

/// A moving part has a pose at least this often, in ticks.
const POSE_TICKS: usize = 8;

/// No episode of the home page takes this long.
const TICKS_MAX: usize = 4_000;

/// A frame, and the simulated time at each tick for as long as it is shown. The last is that of the next frame.
struct Shown {
    frame: Frame,
    times: Vec<Time>,
}

/// Everything that the page shows at the arrival, or after a press of `button`.
struct Played {
    button: Option<EarlyButton>,
    shown: Vec<Shown>,
}

#[derive(Serialize)]
struct Film {
    /// The id of the button that it answers. Empty for the arrival.
    button: &'static str,
    take: Take,
    /// Pairs of a time of the film in milliseconds, and the simulated time then in microseconds.
    clock: Vec<(u32, i64)>,
    words: Vec<Told>,
}

/// The words from this time of the film on.
#[derive(Serialize)]
struct Told {
    from: u32,
    /// The sentence above the question, and the question.
    heading: Option<(String, String)>,
    /// As markup.
    episode: String,
}

/// One file for each size of the picture.
pub(crate) fn files(lang: &str, words: &Words) -> Result<Files> {
    static PLAYED: LazyLock<Result<Vec<Played>>> = LazyLock::new(|| {
        let buttons = std::iter::once(None).chain(EarlyButton::ALL.map(Some));
        buttons.map(|button| Ok(Played { button, shown: play(button)? })).collect()
    });
    let played = PLAYED.as_ref().map_err(|why| anyhow!("{why:#}"))?;
    let file = |(name, form)| {
        let mut reel = Reel::default();
        let layout = Layout::of(&played[0].shown[0].frame, form);
        let films: Vec<Film> =
            played.iter().map(|played| record(played, &layout, &mut reel, words)).collect();
        Ok((format!("early-home-{name}-{lang}.json"), serde_json::to_vec(&(reel, films))?))
    };
    [("wide", Form::Wide), ("narrow", Form::Narrow)].into_iter().map(file).collect()
}

/// Plays an episode to its end at the app's own pace. The app finishes the arrival before it presses a button, so the
/// answer does not depend on the time of the press.
fn play(button: Option<EarlyButton>) -> Result<Vec<Shown>> {
    let open = || -> Result<(Driver, Frame)> {
        let mut run = Driver::new();
        let mut first = frame(&mut run, ToWorker::Load(Start::lost_receipt()))?;
        if let Some(button) = button {
            frame(&mut run, ToWorker::FinishEpisode)?;
            first = frame(&mut run, ToWorker::Press(vec![button.command()]))?;
        }
        Ok((run, first))
    };
    let end = frame(&mut open()?.0, ToWorker::FinishEpisode)?;
    let (mut run, first) = open()?;
    let mut playback = SteadyPlayback::new(first.at, end.at, None, TICK_MS);
    let mut shown = vec![Shown { times: vec![first.at], frame: first }];
    for _ in 0..TICKS_MAX {
        let current = shown.last_mut().expect("there is a first frame");
        let reply = run.receive(playback.tick(&current.frame));
        let next = playback.receive(reply);
        current.times.push(playback.now());
        if playback.is_over() {
            shown.push(Shown { times: vec![end.at; 2], frame: end });
            return Ok(shown);
        }
        shown.extend(next.map(|frame| Shown { times: vec![frame.at], frame }));
    }
    bail!("an episode of the home page does not end")
}

fn record(played: &Played, layout: &Layout, reel: &mut Reel, words: &Words) -> Film {
    let situation = Situation::plain(Page::Home);
    let mut shots = Vec::new();
    let mut clock = Vec::new();
    let mut told = Vec::<Told>::new();
    let mut ms = 0;
    for Shown { frame, times } in &played.shown {
        let title = episode::title(&episode::shown(frame, situation, words), situation, words);
        let heading = title.slogan.map(|slogan| (slogan.text, title.heading));
        let episode = stills::episode(frame, words).into_string();
        if told.last().is_none_or(|previous| previous.episode != episode) {
            told.push(Told { from: ms, heading, episode });
        }
        let ticks = times.len() - 1;
        let steps = ticks.div_ceil(POSE_TICKS);
        let step_ms = TICK_MS * ticks as u32 / steps as u32;
        let times: Vec<Time> = (0..=steps).map(|step| times[step * ticks / steps]).collect();
        clock.extend((0..).zip(&times[..steps]).map(|(step, time)| (ms + step * step_ms, time.us())));
        ms += step_ms * steps as u32;
        shots.push(Shot { scene: draw(frame, layout), step_ms, times, is_stop: false });
    }
    let button = played.button.map_or("", EarlyButton::id);
    Film { button, take: reel.record(&shots, words), clock, words: told }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_film_gives_every_line_time_to_be_read_and_ends_with_a_takeaway() {
        for button in [None, Some(EarlyButton::CrashLeader), Some(EarlyButton::Retry)] {
            let shown = play(button).unwrap();
            let last = shown.last().unwrap().frame.episode.as_ref().unwrap();
            let ms = shown.iter().map(|it| it.times.len() - 1).sum::<usize>() * TICK_MS as usize;
            assert!(last.takeaway.is_some(), "{button:?}");
            assert!((1_500..4_000).contains(&(ms / last.lines.len())), "{button:?} takes {ms} ms");
        }
    }
}
