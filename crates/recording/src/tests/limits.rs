//! Tests the limits on the input, and that long inputs within them stay cheap.

use model::words::plain;

use super::*;
use crate::parse::input::decode;

#[test]
fn the_size_limit_counts_all_files_after_unpacking() {
    let named = |name: &str, bytes| File { name: name.to_string(), bytes };
    let files = [named("a.log", vec![b'a'; 600]), named("b.log.gz", packed([b'b'; 400]))];
    assert!(decode(&files, 1_000).is_ok());
    let why = decode(&files, 999).err().expect("too large");
    assert_eq!((why.text.as_str(), &why.args["file"]), ("recording.refused.too-large", &plain("b.log.gz")));
}

#[test]
fn too_many_files_or_lines_are_refused() {
    let files: Vec<File> = (0..=FILES_MAX).map(|_| file("")).collect();
    assert_eq!(Recording::open(&files).err().expect("too many").text, "recording.refused.too-many-files");
    let read =
        |limit| crate::parse::trace::read(&mut Default::default(), (0, "a"), &lines(&ELECTION), limit).err();
    assert_eq!(read(ELECTION.len()), None);
    assert_eq!(read(ELECTION.len() - 1).expect("too many").text, "recording.refused.too-many-lines");
}

#[test]
fn a_frame_lists_only_the_part_of_a_long_report_around_the_playback_position() {
    let wins = (1..=450).map(|term| format!("{} a1 became leader at term {term}\n", 1_700_000_000 + term));
    let mut recording = open(wins.collect::<String>());
    for (second, listed) in [(0, 50), (100, 200), (449, 200)] {
        let at = Time::from_ms(second * 1_000);
        let changes = frame(&mut recording, ToWorker::Seek { at }).recorded.unwrap().leader_changes;
        assert_eq!((changes.len(), changes.iter().any(|change| change.at == at)), (listed, true));
    }
    assert_eq!(recording.leader_changes()[0].len(), 450);
}
