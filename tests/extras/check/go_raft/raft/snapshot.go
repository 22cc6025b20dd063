package raft

type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
	Data                                                []byte
}

type InstallSnapshotReply struct{ Term int }

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index <= rf.base && !on("compact-old-index") || on("no-snapshots") {
		return
	}
	log := append([]Entry{}, rf.log[index-rf.base:]...)
	switch enabled {
	case "compact-everything":
		log = log[:1]
	case "compact-with-current-term":
		log[0].Term = rf.term
	case "previous-term-without-snapshot":
		log[0].Term = 0
	case "compact-nothing":
		log, index = rf.log, rf.base
	}
	rf.log, rf.base, rf.snapshot = log, index, snapshot
	if !on("compact-not-saved") {
		rf.persist()
	}
}

func (rf *Raft) restoreSnapshot(base int) {
	rf.base, rf.commitIndex, rf.applied, rf.snapshot = base, base, base, rf.persister.ReadSnapshot()
	switch enabled {
	case "snapshot-not-read":
		rf.snapshot = nil
	case "snapshot-index-not-restored":
		rf.base, rf.commitIndex, rf.applied = 0, 0, 0
	}
}

func (rf *Raft) savedSnapshot() []byte {
	if on("save-erases-snapshot") && len(rf.log) > 3 {
		return nil
	}
	return rf.snapshot
}

func (rf *Raft) snapshotMessage() ApplyMsg {
	if rf.applied = rf.base; on("skip-after-snapshot") {
		rf.applied++
	}
	return ApplyMsg{Snapshot: rf.snapshot, SnapshotIndex: rf.base, SnapshotTerm: rf.log[0].Term, SnapshotValid: true}
}

// letSnapshotOvertake acts like a second goroutine that sends snapshots while an entry waits.
func (rf *Raft) letSnapshotOvertake(entry ApplyMsg, applyCh chan ApplyMsg) ApplyMsg {
	if !on("snapshot-overtakes-entries") || !entry.CommandValid {
		return entry
	}
	rf.deliver(applyCh, ApplyMsg{}) // The service ignores this message, but takes its time.
	if rf.applied < rf.base {
		rf.deliver(applyCh, rf.snapshotMessage())
	}
	return entry
}

// afterSnapshot removes the entries that the snapshot covers.
func (rf *Raft) afterSnapshot(args AppendEntriesArgs) AppendEntriesArgs {
	if covered := rf.base - args.PrevLogIndex; covered > 0 && !on("entries-below-snapshot") {
		if covered > len(args.Entries) {
			covered = len(args.Entries)
		}
		args.PrevLogIndex, args.PrevLogTerm, args.Entries = rf.base, rf.log[0].Term, args.Entries[covered:]
	}
	return args
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !on("install-ignores-term") {
		rf.seeTerm(args.Term)
	}
	if reply.Term = rf.term; args.Term < rf.term && !on("install-from-old-leader") {
		return
	}
	if rf.role = follower; !on("install-keeps-timer") {
		rf.resetTimer()
	}
	index := args.LastIncludedIndex
	if on("install-old-snapshot") && index < rf.base || on("install-applied-snapshot") && index > rf.base {
		rf.commitIndex, rf.applied = 0, 0
	}
	if index <= rf.commitIndex {
		return
	}
	log := []Entry{{Term: args.LastIncludedTerm}}
	if rf.base <= index && index <= rf.lastIndex() && !on("install-deletes-log") &&
		(rf.entry(index).Term == args.LastIncludedTerm || on("install-keeps-conflicts") || on("commit-kept-conflicts")) {
		log = append(log, rf.log[index-rf.base+1:]...)
	}
	rf.log, rf.base, rf.commitIndex, rf.snapshot = log, index, index, args.Data
	if old := rf.persister.ReadSnapshot(); !on("install-not-saved") {
		rf.persist()
		if on("install-saves-old-snapshot") {
			rf.persister.Save(rf.persister.ReadRaftState(), old)
		}
	}
}

func (rf *Raft) snapshotArgs() InstallSnapshotArgs {
	args := InstallSnapshotArgs{rf.term, rf.me, rf.base, rf.log[0].Term, rf.snapshot}
	if on("send-current-term") {
		args.LastIncludedTerm = rf.term
	}
	return args
}

func (rf *Raft) sendSnapshot(peer int, args InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if on("snapshot-never-sent") || !rf.peers[peer].Call("Raft.InstallSnapshot", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !on("install-reply-ignores-term") {
		rf.seeTerm(reply.Term)
	}
	match := args.LastIncludedIndex
	if on("install-keeps-next-index") {
		return
	} else if on("install-matches-log") {
		match = rf.lastIndex()
	}
	if rf.role == leader && args.Term == rf.term && match >= rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = match, match+1
		if on("commit-kept-conflicts") {
			go rf.sendEntries(peer, AppendEntriesArgs{rf.term, rf.me, match, args.LastIncludedTerm, rf.commitIndex, nil})
		}
	}
}
