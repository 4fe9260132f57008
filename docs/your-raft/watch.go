package raft

import (
	"fmt"
	"os"
	"time"
)

// Writes a server's state to a trace file whenever it changes.
//  1. In Make, before the first "go": rf.watch()
//  2. In knows, replace the field names with yours.
var watchFile, _ = os.Create("raft.ndjson")

func (rf *Raft) watch() {
	rf.write("InitState", "")
	go func() {
		for before := ""; !rf.killed(); time.Sleep(time.Millisecond) {
			rf.mu.Lock()
			if now := rf.knows(); now != before {
				rf.write("State", "")
				before = now
			}
			rf.mu.Unlock()
		}
	}()
}

func (rf *Raft) knows() string {
	last := len(rf.log) - 1 // the index of the last entry, also after a snapshot
	role := "Follower"
	switch rf.state {
	case Candidate:
		role = "Candidate"
	case Leader:
		role = "Leader"
	}
	return fmt.Sprintf(`"nid":%d,"role":"%s","log":%d,"state":{"term":%d,"vote":%d,"commit":%d}`,
		rf.me, role, last, rf.currentTerm, rf.votedFor, rf.commitIndex)
}

func (rf *Raft) write(name, message string) {
	if !rf.killed() { // otherwise, the next test may have begun
		fmt.Fprintf(watchFile, `{"ts":%d,"event":{"name":"%s",%s%s}}`+"\n",
			time.Now().UnixMicro(), name, rf.knows(), message)
	}
}

// tell is optional: it records a message, so that the timeline can
// show it. Call it while you hold rf.mu. Around Call in sendRequestVote:
//
//	rf.tell("Send", "MsgVote", server, args.Term, 0, 0, false)
//	rf.tell("Receive", "MsgVoteResp", server, reply.Term, 0, 0, !reply.VoteGranted)
//
// At the top of RequestVote:
//
//	rf.tell("Receive", "MsgVote", args.CandidateId, args.Term, 0, 0, false)
//	defer func() {
//		rf.tell("Send", "MsgVoteResp", args.CandidateId, reply.Term, 0, 0, !reply.VoteGranted)
//	}()
//
// Do the same for AppendEntries, with "MsgApp", "MsgAppResp", args.PrevLogIndex
// and len(args.Entries) instead of the zeros. For InstallSnapshot, "MsgSnap",
// 0 and args.LastIncludedIndex are enough.
func (rf *Raft) tell(name, kind string, other, term, index, entries int, refused bool) {
	from, to := rf.me, other
	if name == "Receive" {
		from, to = other, rf.me
	}
	rf.write(name, fmt.Sprintf(
		`,"msg":{"type":"%s","from":%d,"to":%d,"term":%d,"index":%d,"entries":%d,"reject":%t}`,
		kind, from, to, term, index, entries, refused))
}
