//! Tests the solver against a brute force, against runs of the simulation, and on pictures of our own.

mod brute_force;
mod fates;
mod input;
mod practice;
mod runs;
mod verdicts;
