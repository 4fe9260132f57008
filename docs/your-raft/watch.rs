// Writes a server's state to a trace file whenever it changes.
// 1. When a server starts: self.watch("InitState", "");
//    After each event that it handles: self.watch("State", "");
// 2. Below, replace the field names with yours.
fn watch(&self, name: &str, message: &str) {
    use std::{collections::BTreeMap, fs::File, io::Write, sync::Mutex, time::SystemTime};
    static WATCHED: Mutex<(Option<File>, BTreeMap<String, String>)> =
        Mutex::new((None, BTreeMap::new()));
    let text = |value: &dyn std::fmt::Debug| format!("{value:?}").replace('"', "");
    let (id, role, vote) = (text(&self.id), text(&self.role), text(&self.voted_for));
    let now = format!(
        r#""role":"{role}","log":{},"state":{{"term":{},"vote":"{vote}","commit":{}}}"#,
        self.log.len(), self.term, self.commit_index
    );
    let (file, before) = &mut *WATCHED.lock().unwrap();
    if name != "State" || before.get(&id) != Some(&now) {
        let ts = SystemTime::UNIX_EPOCH.elapsed().unwrap().as_micros();
        let file = file.get_or_insert_with(|| File::create("raft.ndjson").unwrap());
        let event = format!(r#""name":"{name}","nid":"{id}",{now}{message}"#);
        // Use one write, so that a crash cannot leave a partial line.
        let line = format!("{{\"ts\":{ts},\"event\":{{{event}}}}}\n");
        file.write_all(line.as_bytes()).unwrap();
        before.insert(id, now);
    }
}

// Optional: records a message, so that the timeline can show it.
// Before you send it:
//     self.tell("Send", "MsgVote", to, self.term, 0, 0, false);
// As soon as it arrives:
//     self.tell("Receive", "MsgVote", from, term, 0, 0, false);
// Do the same for "MsgVoteResp", "MsgApp" and "MsgAppResp". For an append, replace
// the zeros with the index of the preceding entry and the number of entries.
#[rustfmt::skip]
fn tell(
    &self, name: &str, kind: &str, other: impl std::fmt::Debug, term: u64, index: u64, entries: usize, refused: bool,
) {
    let names = [format!("{:?}", self.id), format!("{other:?}")];
    let [me, other] = names.map(|name| name.replace('"', ""));
    let (from, to) = if name == "Send" { (me, other) } else { (other, me) };
    let ends = format!(r#""type":"{kind}","from":"{from}","to":"{to}""#);
    let rest = format!(r#""term":{term},"index":{index},"entries":{entries},"reject":{refused}"#);
    self.watch(name, &format!(r#","msg":{{{ends},{rest}}}"#));
}
