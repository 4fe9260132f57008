//! Records a story as the pictures of a GIF: each screen at rest, and the way from one to the next.

use std::cell::OnceCell;
use std::rc::Rc;

use model::frame::Frame;
use model::story::{Screen, Story};
use model::time::Time;
use model::wire::{FromWorker, ToWorker};
use model::words::Words;
use scene::cluster::layout::Layout;
use scene::story_slide::{self, Still, StoryPage};
use scene::story_view::draw;

use super::{caption_on_the_way, still};
use crate::steady_playback::SteadyPlayback;

/// Google Slides is reported to refuse a GIF with more frames.
pub const SHOTS_MAX: usize = 1_000;

const REST_MS: u32 = 3_000;
const TICK_MS: u32 = 20;
const TICKS_PER_SHOT: u32 = 4;

/// A program that plays no GIF shows its first frame, so it begins with a glimpse of its last screen.
const GLIMPSE_MS: u32 = 20;

pub struct Shot {
    /// The screen that it shows, or to which the run is playing.
    screen: Rc<Screen>,
    /// The run's state and time, unless it rests.
    on_the_way: Option<(Rc<State>, Time)>,
    pub ms: u32,
}

/// The shots from one event to the next share it, because a layout is costly.
struct State {
    frame: Frame,
    layout: OnceCell<Layout>,
}

impl State {
    fn new(frame: Frame) -> Rc<State> {
        Rc::new(State { frame, layout: OnceCell::new() })
    }
}

impl Shot {
    pub fn is_at_rest(&self) -> bool {
        self.on_the_way.is_none()
    }

    /// An inline `<svg>` element, which needs the page's style sheet.
    pub fn svg(&self, story: &Story, page: StoryPage, words: &Words) -> String {
        let Some((state, now)) = &self.on_the_way else { return still(story, page, &self.screen, words).svg };
        let frame = &state.frame;
        let mut scene = draw(frame, state.layout.get_or_init(|| page.layout(frame)));
        // A message's name stands clear of the others only until they move on.
        if *now > scene.at {
            scene.names.clear();
        }
        scene.at = *now;
        let caption = caption_on_the_way(story, &self.screen.place, frame, words);
        story_slide::still(&Still::Run(frame, &scene), &caption, words)
    }
}

/// `ask` reaches a simulation that nothing else uses meanwhile, and also gets the number of shots so far. `None` if it
/// gives no answer, or if the GIF would have over [`SHOTS_MAX`] shots.
pub async fn record(
    story: &Story,
    screens: Vec<Screen>,
    ask: impl AsyncFn(ToWorker, usize) -> Option<FromWorker>,
) -> Option<Vec<Shot>> {
    let screens = Vec::from_iter(screens.into_iter().map(Rc::new));
    let at_rest = |screen: &Rc<Screen>, ms| Shot { screen: Rc::clone(screen), on_the_way: None, ms };
    let mut shots = vec![at_rest(screens.last()?, GLIMPSE_MS), at_rest(&screens[0], REST_MS)];
    for screen in &screens[1..] {
        let way = ask(ToWorker::LoadWayToScreen { story: story.clone(), nth: screen.place.nth }, shots.len())
            .await?;
        if let FromWorker::Screen { screen: first, until: Some(until) } = way {
            let mut playback = SteadyPlayback::new(first.frame.at, until, Some(until), TICK_MS);
            let mut state = State::new(first.frame);
            while !playback.is_over() && shots.len() < SHOTS_MAX {
                let on_the_way = Some((Rc::clone(&state), playback.now()));
                shots.push(Shot { screen: Rc::clone(screen), on_the_way, ms: TICKS_PER_SHOT * TICK_MS });
                for _ in 0..TICKS_PER_SHOT {
                    let reply = ask(playback.tick(&state.frame), shots.len()).await?;
                    state = playback.receive(reply).map_or(state, State::new);
                }
            }
        }
        shots.push(at_rest(screen, REST_MS));
        if shots.len() > SHOTS_MAX {
            return None;
        }
    }
    Some(shots)
}
