package raft

type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
	Data                                                []byte
}

type InstallSnapshotReply struct{ Term int }

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index <= rf.base {
		return
	}
	rf.log, rf.base, rf.snapshot = append([]Entry{}, rf.log[index-rf.base:]...), index, snapshot
	rf.persist()
}

func (rf *Raft) restoreSnapshot(base int) {
	rf.base, rf.commitIndex, rf.applied, rf.snapshot = base, base, base, rf.persister.ReadSnapshot()
}

func (rf *Raft) snapshotMessage() ApplyMsg {
	rf.applied = rf.base
	return ApplyMsg{Snapshot: rf.snapshot, SnapshotIndex: rf.base, SnapshotTerm: rf.log[0].Term, SnapshotValid: true}
}

// afterSnapshot removes the entries that the snapshot covers.
func (rf *Raft) afterSnapshot(args AppendEntriesArgs) AppendEntriesArgs {
	if covered := rf.base - args.PrevLogIndex; covered > 0 {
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
	rf.seeTerm(args.Term)
	if reply.Term = rf.term; args.Term < rf.term {
		return
	}
	rf.role = follower
	rf.resetTimer()
	index := args.LastIncludedIndex
	if index <= rf.commitIndex {
		return
	}
	log := []Entry{{Term: args.LastIncludedTerm}}
	if index <= rf.lastIndex() && rf.entry(index).Term == args.LastIncludedTerm {
		log = append(log, rf.log[index-rf.base+1:]...)
	}
	rf.log, rf.base, rf.commitIndex, rf.snapshot = log, index, index, args.Data
	rf.persist()
}

func (rf *Raft) snapshotArgs() InstallSnapshotArgs {
	return InstallSnapshotArgs{rf.term, rf.me, rf.base, rf.log[0].Term, rf.snapshot}
}

func (rf *Raft) sendSnapshot(peer int, args InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if !rf.peers[peer].Call("Raft.InstallSnapshot", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.seeTerm(reply.Term)
	if match := args.LastIncludedIndex; rf.role == leader && args.Term == rf.term && match >= rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = match, match+1
	}
}
