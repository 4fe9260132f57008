//! Compares the reports on the logs of real clusters with what really happened. `clusters/README.md` in this
//! crate describes the files.

mod deletions;
mod judge;
mod truth;
mod wrappers;

use model::frame::recording::LeaderChange;

use super::stories::english;
use crate::Recording;
use judge::{argument, false_statements, letters};
use truth::{clusters, files, seconds};

/// Everything that `replay` prints.
fn report(recording: &Recording) -> Vec<String> {
    let sentence = |change: &LeaderChange| {
        let cited = change.proof.last().unwrap();
        let detail = change.detail.as_ref().map(english).unwrap_or_default();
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

        let opens_at =
            seconds(&recording.run().start_of_clock(&recording.log).unwrap().after(recording.at, 1));
        let is_led = cluster.during(opens_at + 2.0..opens_at + 5.0).any(|period| period.is_tenure());
        assert!(!is_led, "{} opens at {opens_at}, which is no interruption", cluster.name);
    }
}
