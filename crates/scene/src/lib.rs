//! Turns a frame into a scene: a view model that says what to draw and where. The page renders scenes as
//! live SVG elements, and the site generator renders them as still pictures. The other modules provide
//! the view models and texts of the panels, the timeline, the rulebook and the editor.
//!
//! ```text
//! Frame ──draw(frame, layout)──▶ Scene ──paint──▶ Shapes ──svg──▶ SVG text of a still picture
//!                                  │                └──page/stage──▶ live elements
//!                                  └──motion::poses(scene, moment)──▶ current positions
//! ```
//!
//! The crate uses neither the browser nor a clock, and contains no simulation logic.

pub mod chain;
pub mod cluster;
pub mod editor;
pub mod exercise;
pub mod export;
pub mod graphics;
pub mod lesson_prompt;
pub mod paint;
pub mod panels;
pub mod playback;
pub mod ring_and_logs;
pub mod rulebook;
pub mod sandbox;
pub mod selection;
pub mod slide;
pub mod story_view;
pub mod text;
pub mod timeline;
mod view_model;

pub use view_model::Scene;
