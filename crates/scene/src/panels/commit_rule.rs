//! The sentence in the commit index panel that explains how the leader derives the mark from the
//! servers' match indexes.

use model::frame::Frame;
use model::words::{Words, plain};

use crate::queries::is_commit_manual;
use crate::text::labels;

/// Explains the current commit index: "Needed: 3 of 5. Number 3 in this list is 5: commit index
/// 5." `None` without a leader.
pub fn sentence(frame: &Frame, words: &Words) -> Option<String> {
    let quorum = frame.quorum.as_ref()?;
    let commit = quorum.commit.as_ref()?;
    let leader = frame.server(commit.leader)?;
    let key = match commit.older_term {
        _ if is_commit_manual(frame) => "variant.manual-commit",
        Some(_) => "commit-rule.waits",
        None if commit.held_upto < leader.commit_index => "commit-rule.behind",
        None => "commit-rule.proven",
    };
    let args = labels::args([
        ("needed", plain(quorum.copies)),
        ("servers", plain(frame.voters())),
        ("proven", plain(commit.held_upto)),
        ("commit", plain(leader.commit_index)),
        ("written", plain(commit.older_term.unwrap_or(0))),
        ("leads", plain(leader.term)),
    ]);
    Some(words.fill(key, &args))
}
