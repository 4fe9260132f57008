//! Turns a frame into a scene: a view model that says what to draw and where. The page renders scenes as
//! live SVG elements, and the site generator renders them as still pictures. The crate uses neither the browser nor
//! a clock, and contains no simulation logic.
//!
//! ```text
//! Frame ──draw(frame, layout)──▶ Scene ──paint──▶ Shapes ──svg──▶ SVG text of a still picture
//!                                  │                └──src/stage──▶ live elements
//!                                  └──moving::poses(scene, moment)──▶ current positions
//! ```
//!
//! Read the modules in this order. Each imports only those above it, which `tests/it/layers.rs` checks.
//!
//! | Layer | Module | Contents |
//! |--:|---|---|
//! | 1 | [`graphics`] | The drawing kit: geometry, SVG shapes, text, log tiles, arrows, icons, charts and QR codes |
//! | | [`slide`] | A slide as one value: its run, presses and panels |
//! | | [`queries`] | Questions about a frame that need neither a layout nor words |
//! | 2 | [`playback`] | The time slider, the names of keys, and the playback of counterexamples |
//! | | [`text`] | The sentences that tell facts, commands and promises. Pictures and panels look up their own labels |
//! | 3 | [`cluster`] | The parts that all views share: servers, customers, messages, their layout and their motion |
//! | | [`role_diagram`] | The paper's Figure 4, in which each server stands in the box of its role |
//! | 4 | [`story_view`], `view_model` | The Story view, and the [`Scene`]. They import each other, because a scene holds that view's parts |
//! | 5 | [`paint`] | Turns the scene of any view into shapes |
//! | | [`lesson_prompt`] | What a lesson asks and answers |
//! | | [`code_pane`] | A pattern's program with the line that has just decided, or the finale's patterns |
//! | | [`heading`] | The one sentence above or below a picture |
//! | | `state_machines` | The paper's Figure 1: each server's orders, and the state that follows from them |
//! | 6 | [`export`] | Files: SVG pictures, GIF, PowerPoint and zip |
//! | | [`editor`] | The tasks, annotations and search results of "Write it yourself" |
//! | | [`rulebook`] | The protocol as sentences, in which changing a word changes a rule |
//! | | [`sandbox`] | The list of messages, "Your actions", "Things to try", the conditions and the latency |
//! | | [`selection`] | What can be selected, with its values and its actions |
//! | | [`timeline`] | The Timeline view, with one lane per customer and server |
//! | | [`exercise`] | The picture and the answers of "Could these logs occur?" |
//! | 7 | [`ring_and_logs`] | The Raft view, and the sandbox's Story view: the ring, the logs and the reply caches |
//! | | [`lesson_summary`] | A lesson's last screen |
//! | | [`chain`] | The stops of a counterexample, and what its customer was told |
//! | | [`panels`] | The tabs of "Look inside", and the dialog "Make a slide" |
//! | 8 | [`story_slide`] | A story as a slide: its words, its URL and its still picture |
//! | | [`talk`] | A talk's opening, the shop that grows between its patterns, and its ending |
//!
//! Two layouts put the servers on a ring. `cluster/layout/` serves the Story view of the home page and the lessons, and
//! `ring_and_logs/layout.rs` the Raft view and the sandbox. Some lessons replace the ring with a picture of their own,
//! from `story_view/lesson_pictures/`. `tests/it/pictures.rs` checks the finished shapes of random runs.

pub mod chain;
pub mod cluster;
pub mod code_pane;
pub mod editor;
pub mod exercise;
pub mod export;
pub mod graphics;
pub mod heading;
pub mod lesson_prompt;
pub mod lesson_summary;
pub mod paint;
pub mod panels;
pub mod playback;
pub mod queries;
pub mod ring_and_logs;
pub mod role_diagram;
pub mod rulebook;
pub mod sandbox;
pub mod selection;
pub mod slide;
mod state_machines;
pub mod story_slide;
pub mod story_view;
pub mod talk;
pub mod text;
pub mod timeline;
mod view_model;

pub use view_model::Scene;
