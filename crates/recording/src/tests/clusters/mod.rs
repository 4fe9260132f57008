//! Compares the reports on the logs of real clusters with what really happened. `clusters/README.md` in this
//! crate describes the files.

mod deletions;
mod judge;
mod truth;
mod wrappers;

use model::frame::recording::LeaderChange;

use super::reports::english;
use crate::Recording;
use judge::{argument, false_statements, letters};
use truth::{clusters, files, seconds};

/// Everything that `replay` prints, except the length of a silence. A tool gives a time to the lines that have none, such
/// as banners, and so may shorten it.
fn report(recording: &Recording) -> Vec<String> {
    let sentence = |change: &LeaderChange| {
        let cited = change.proof.last().unwrap();
        let detail = change
            .detail
            .as_ref()
            .filter(|it| !it.text.ends_with("starts.silence"))
            .map(english)
            .unwrap_or_default();
        format!("{}:{}: {} {detail} {}", cited.file, cited.number, english(&change.message), change.is_long)
    };
    let remarks = [recording.run_remarks().concat(), recording.file_remarks().to_vec()].concat();
    let mut lines: Vec<String> = remarks.iter().map(english).collect();
    lines.extend(recording.leader_changes().concat().iter().map(sentence));
    lines
        .extend(recording.promises().iter().map(|promise| format!("{} {:?}", promise.name, promise.verdict)));
    lines
}

/// Saying nothing would be true too.
#[test]
fn complete_logs_show_every_leader_and_mark_every_long_interruption() {
    for cluster in clusters() {
        let recording = Recording::open(&files(&cluster.logs)).unwrap();
        assert_eq!(false_statements(&cluster, &cluster.logs, &recording), [""; 0], "{}", cluster.name);
        let letters = letters(&cluster, &recording, recording.run());
        let changes = &recording.leader_changes()[0];

        let wins = changes
            .iter()
            .filter(|it| it.message.text.contains("wins") || it.message.text.contains("takes-over"));
        let mut leaders: Vec<&str> =
            wins.map(|it| letters[&argument(&it.message, "server").unwrap()]).collect();
        leaders.dedup();
        assert_eq!(leaders, cluster.leaders(f64::INFINITY), "{}", cluster.name);

        // A crash leaves no line, so only the time after a leader's own loss of its role can be told.
        let tenures: Vec<_> = cluster.periods.iter().filter(|period| period.is_tenure()).collect();
        let mut interruptions = 0;
        for [old, new] in tenures.array_windows() {
            let is_alone = cluster
                .during(old.time.end..old.time.end + 0.01)
                .any(|it| it.server == old.server && it.answer == "alone");
            if is_alone && new.time.start - old.time.end > 6.0 {
                let at = |change: &LeaderChange| seconds(&argument(&change.message, "clock").unwrap());
                let is_marked = changes.iter().any(|it| it.is_long && (at(it) - old.time.end).abs() < 2.0);
                assert!(is_marked, "{}: {}", cluster.name, old.time.end);
                interruptions += 1;
            }
        }
        assert!(interruptions > 0, "{}", cluster.name);

        // Each mark is on a time at whose end nobody leads, and each start of all servers at once has one.
        for change in changes.iter().filter(|change| change.is_long) {
            let at = seconds(&argument(&change.message, "clock").unwrap());
            let is_silence = change.message.text.contains("starts");
            let time = if is_silence { at - 4.0..at } else { at + 2.0..at + 5.0 };
            assert!(
                !cluster.during(time).any(|it| it.is_tenure()),
                "{}: {}",
                cluster.name,
                english(&change.message)
            );
        }
        let starts: Vec<_> = cluster.actions.iter().filter(|action| action.name == "start").collect();
        let [first, ..] = starts.array_windows().find(|[first, _, third]| third.at - first.at < 2.0).unwrap();
        let is_of_all = |change: &&LeaderChange| {
            let at = seconds(&argument(&change.message, "clock").unwrap());
            change.message.text.contains("starts") && (at - first.at).abs() < 5.0
        };
        assert!(changes.iter().find(is_of_all).unwrap().is_long, "{}", cluster.name);

        let opens_at_mark = changes.iter().any(|change| change.at == recording.at && change.is_long);
        assert!(opens_at_mark, "{}", cluster.name);
    }
}
