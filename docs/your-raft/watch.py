import json, threading, time

# Writes a server's state to a trace file whenever it changes.
# 1. Before a server starts: watch(server, lock), with the lock that guards
#    its fields. Without threads or a lock, call tell(server, "InitState") instead, and
#    tell(server, "State") after each event that it handles.
# 2. In knows, replace the field names with yours.
watch_file, watch_lock, watched = open("raft.ndjson", "w"), threading.Lock(), {}

def watch(server, lock):
    tell(server, "InitState")
    def look():
        while True:
            with lock:
                tell(server, "State")
            time.sleep(0.001)
    threading.Thread(target=look, daemon=True).start()

def knows(server):
    return {"nid": server.id, "role": str(server.role), "log": len(server.log),
            "state": {"term": server.term, "vote": server.voted_for,
                      "commit": server.commit_index}}

# Optional: also records messages, so that the timeline can show them.
# Before you send one: tell(self, "Send", msg={"type": "MsgVote",
#     "from": self.id, "to": other, "term": self.term})
# As soon as it arrives, do the same with "Receive". A reply is "MsgVoteResp",
# with "reject": True for a refusal. An append is "MsgApp", with the "index" of the
# preceding entry and the number of "entries". Its reply, "MsgAppResp", has both too.
def tell(server, name, **more):
    with watch_lock:
        now = knows(server)
        if name != "State" or watched.get(now["nid"]) != now:
            event = {"name": name, **now, **more}
            print(json.dumps({"ts": time.time(), "event": event}), file=watch_file, flush=True)
        watched[now["nid"]] = now
