package raft

import "time"

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []Entry
}

type AppendEntriesReply struct {
	Term    int
	Success bool
	// RetryIndex is where the leader should continue after a rejection.
	RetryIndex int
}

func (rf *Raft) AppendEntries(args AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.seeTerm(args.Term)
	if reply.Term = rf.term; args.Term < rf.term && !on("accept-old-leader") {
		return
	}
	rf.role = follower
	if !on("heartbeat-keeps-timer") {
		rf.resetTimer()
	}
	if on("heartbeat-clears-vote") {
		rf.votedFor = noVote
	}
	args = rf.afterSnapshot(args)
	if on("heartbeat-unchecked") && len(args.Entries) == 0 {
		reply.Success = true
	} else if args.PrevLogIndex > rf.lastIndex() {
		reply.RetryIndex = rf.lastIndex() + 1
		return
	} else if rf.entry(args.PrevLogIndex).Term != args.PrevLogTerm && !on("previous-term-unchecked") {
		reply.RetryIndex = args.PrevLogIndex
		if !on("back-up-slowly") {
			reply.RetryIndex = rf.firstOfTerm(args.PrevLogIndex)
		}
		if on("delete-conflicting-term") {
			rf.log = rf.log[:reply.RetryIndex-rf.base]
		}
		return
	}
	if on("always-truncate") {
		rf.log = rf.log[:args.PrevLogIndex+1-rf.base]
	}
	length := len(rf.log)
	for i, entry := range args.Entries {
		index := args.PrevLogIndex + 1 + i
		if index > rf.lastIndex() || rf.entry(index).Term != entry.Term && !on("keep-conflicts") {
			rf.log = append(rf.log[:index-rf.base], entry)
		}
	}
	if len(rf.log) != length || !on("same-length-not-saved") {
		rf.persist()
	}
	commit := args.PrevLogIndex + len(args.Entries)
	if args.LeaderCommit < commit || on("commit-kept-conflicts") {
		commit = args.LeaderCommit
	}
	if commit > rf.commitIndex {
		rf.commitIndex = commit
	}
	reply.Success = true
}

func (rf *Raft) firstOfTerm(index int) int {
	for index > rf.base+1 && rf.entry(index-1).Term == rf.entry(index).Term {
		index--
	}
	return index
}

func (rf *Raft) replicate() {
	rf.deadline = time.Now().Add(50 * time.Millisecond)
	for peer, next := range rf.nextIndex {
		if peer != rf.me && next <= rf.base {
			go rf.sendSnapshot(peer, rf.snapshotArgs())
		} else if peer != rf.me {
			entries := append([]Entry{}, rf.log[next-rf.base:]...)
			go rf.sendEntries(peer, AppendEntriesArgs{rf.term, rf.me, next - 1, rf.entry(next - 1).Term, rf.commitIndex, entries})
		}
	}
}

func (rf *Raft) sendEntries(peer int, args AppendEntriesArgs) {
	var reply AppendEntriesReply
	method, sent := "Raft.AppendEntries", interface{}(args)
	if on("packed-entries") {
		method, sent = "Raft.AppendPacked", packed(args)
	}
	if !rf.peers[peer].Call(method, sent, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if !on("leader-ignores-term") {
		rf.seeTerm(reply.Term)
	}
	if rf.role != leader || args.Term != rf.term {
		return
	}
	if on("late-response-reads-log") && rf.entry(args.PrevLogIndex).Term != args.PrevLogTerm {
		return
	}
	if !reply.Success {
		if on("back-up-reads-snapshot") && rf.entry(reply.RetryIndex-1).Term > rf.term {
			return
		}
		if reply.RetryIndex > rf.matchIndex[peer] && !on("never-back-off") {
			rf.nextIndex[peer] = reply.RetryIndex
		}
		return
	}
	match := args.PrevLogIndex + len(args.Entries)
	if on("match-from-log") {
		match = rf.lastIndex()
	}
	if match >= rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = match, match+1
	}
	for index := rf.commitIndex + 1; index <= rf.lastIndex(); index++ {
		copies := 1
		for _, match := range rf.matchIndex {
			if match >= index {
				copies++
			}
		}
		hasMajority := copies > len(rf.peers)/2 || on("commit-with-minority") && copies > 1
		if hasMajority && (rf.entry(index).Term == rf.term || on("commit-old-terms")) {
			rf.commitIndex = index
		}
	}
}
