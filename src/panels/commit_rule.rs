//! Explains, below the logs panel, how the leader computes the commit index. It lists the match index
//! of each server in descending order and highlights the one that completes the quorum.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use model::frame::{CommitQuorum, Frame};
use model::words::plain;
use scene::panels::commit_rule;
use scene::text::labels;

#[component]
pub fn CommitRule(store: Store) -> impl IntoView {
    let known = move |frame: &Frame| {
        let commit = frame.quorum.as_ref()?.commit.clone()?;
        let sentence = commit_rule::sentence(frame, &store.words())?;
        Some((commit, frame.quorum.as_ref()?.copies, sentence))
    };
    let known = frame_memo(store, known);
    let name = move |known: &CommitQuorum| {
        store.fill("commit-rule.name", &labels::args([("leader", plain(known.leader))]))
    };
    view! {
        <div class="commit-rule">
            {move || known.get().map(|(known, needed, sentence)| view! {
                <p prop:textContent=name(&known)></p>
                <ol aria-label=name(&known) translate="no">{match_indexes(&known, needed)}</ol>
                <p class="follows" prop:textContent=sentence></p>
            })}
        </div>
    }
}

/// Renders the matching indexes: "A 5", "B 5", "E 4" and so on. If three servers are needed, the
/// third one determines the mark.
fn match_indexes(known: &CommitQuorum, needed: u8) -> impl IntoView + use<> {
    let list_item = |(nth, (server, upto)): (usize, &(_, u64))| {
        view! { <li class:counts=(nth + 1 == usize::from(needed))>{format!("{server} ")}<b>{upto.to_string()}</b></li> }
    };
    known.match_indexes.iter().enumerate().map(list_item).collect_view()
}
