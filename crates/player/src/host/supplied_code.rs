//! Keeps the visitor's code from the host. A frame can share its storage with the site itself, so the servers may run
//! code that the host has never seen. An answer has only code that the host or the frame's URL has supplied.
//!
//! A host can make the editor run stored code, by changing the URL's fragment. What it has supplied is forgotten by
//! then, or else the answer would confirm a correct guess.

use model::rules::Rule;
use model::stable_hash::stable_hash;
use model::wire::{FrameReply, pack};

use super::url_params::Page;
use crate::{Player, Source, Visit};

#[derive(Default)]
pub(crate) struct SuppliedCode {
    of_url: Vec<Rule>,
    /// The rules of the host's latest `load`, until the editor runs other code.
    loaded: Vec<Rule>,
}

impl SuppliedCode {
    pub(crate) fn new(visit: &Visit) -> SuppliedCode {
        // The editor ignores the parameter `rule`.
        if visit.url_may_have_own_code || visit.data.page == Page::Write {
            return SuppliedCode::default();
        }
        SuppliedCode { of_url: visit.settings.rules.clone(), loaded: Vec::new() }
    }

    /// The editor runs the functions of a link one at a time.
    pub(crate) fn add_parts(&mut self, whole: Rule, parts: Vec<Rule>) {
        if self.of_url.contains(&whole) {
            self.of_url.extend(parts);
        }
    }

    pub(crate) fn forget_url(&mut self) {
        self.of_url.clear();
    }

    pub(crate) fn forget_loaded(&mut self) {
        self.loaded.clear();
    }

    /// Removes any other code from an answer.
    pub(crate) fn filter(&self, mut done: FrameReply) -> FrameReply {
        let frame = &mut done.frame;
        let code = Rule::Written(frame.rules.written);
        if frame.rules.written.is_some() && !self.of_url.contains(&code) && !self.loaded.contains(&code) {
            frame.rules.written = None;
            // The state hash covers the code's text, so a host could test guesses against it.
            let visible = (frame.at, frame.event_count, &frame.servers, &frame.packets, &frame.clients);
            done.hash = format!("{:016x}", stable_hash(&pack(&visible)));
        }
        done
    }
}

impl Player {
    /// Call this when a run has opened.
    pub(crate) fn note_supplied_code(&mut self) {
        if self.host.is_loading {
            self.supplied_code.loaded = self.opening.rules.clone();
        } else if self.source == self.visit.source() {
            self.note_code_of_link();
        }
    }

    /// Call this when the page is ready, which may have resumed a run. The editor's has the code that was typed since.
    pub(crate) fn note_resumed_code(&mut self) {
        if self.visit.data.page != Page::Write {
            self.note_code_of_link();
        }
    }

    fn note_code_of_link(&mut self) {
        if matches!(self.source, Source::Link(_)) && !self.visit.url_may_have_own_code {
            self.supplied_code.of_url.extend(&self.opening.rules);
        }
    }
}
