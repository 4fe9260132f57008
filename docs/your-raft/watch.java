// Writes a server's state to a trace file whenever it changes.
// 1. In the constructor, before it starts a thread: watch();
//    If a lock of your own guards the fields, take it instead of synchronized (this).
// 2. In knows, replace the field names with yours.
static final java.io.PrintStream WATCH_FILE;
static {
    try {
        WATCH_FILE = new java.io.PrintStream("raft.ndjson");
    } catch (java.io.IOException e) {
        throw new java.io.UncheckedIOException(e);
    }
}

private void watch() {
    write("InitState", "");
    Thread watcher = new Thread(() -> {
        for (String before = ""; ; java.util.concurrent.locks.LockSupport.parkNanos(1_000_000)) {
            synchronized (this) {
                if (before.equals(knows())) continue;
                write("State", "");
                before = knows();
            }
        }
    });
    watcher.setDaemon(true);
    watcher.start();
}

private String knows() {
    return String.format(java.util.Locale.ROOT,
        "\"nid\":%d,\"role\":\"%s\",\"log\":%d,\"state\":{\"term\":%d,\"vote\":%d,\"commit\":%d}",
        id, role, log.size(), currentTerm, votedFor, commitIndex);
}

private void write(String name, String message) {
    var now = java.time.Instant.now();
    long ts = java.time.temporal.ChronoUnit.MICROS.between(java.time.Instant.EPOCH, now);
    // Use one write, so that a crash cannot leave a partial line.
    WATCH_FILE.print("{\"ts\":" + ts + ",\"event\":{\"name\":\"" + name + "\"," + knows() + message + "}}\n");
}

// Optional: records a message, so that the timeline can show it.
// Before you send it:
//     tell("Send", "MsgVote", to, currentTerm, 0, 0, false);
// As soon as it arrives:
//     tell("Receive", "MsgVote", from, term, 0, 0, false);
// Do the same for "MsgVoteResp", "MsgApp" and "MsgAppResp". For an append, replace
// the zeros with the index of the preceding entry and the number of entries.
private synchronized void tell(
        String name, String kind, int other, int term, int index, int entries, boolean refused) {
    boolean isSent = name.equals("Send");
    write(name, String.format(java.util.Locale.ROOT,
        ",\"msg\":{\"type\":\"%s\",\"from\":%d,\"to\":%d,\"term\":%d,\"index\":%d,\"entries\":%d,\"reject\":%b}",
        kind, isSent ? id : other, isSent ? other : id, term, index, entries, refused));
}
