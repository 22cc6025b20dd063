package raft

import "time"

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.misbehaveInHandler()
	rf.seeTerm(args.Term)
	reply.Term = rf.term
	lastTerm := rf.entry(rf.lastIndex()).Term
	isUpToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex()
	if on("longer-log-wins") {
		isUpToDate = args.LastLogIndex >= rf.lastIndex()
	}
	if on("vote-without-snapshot") {
		isUpToDate = args.LastLogTerm >= lastTerm && args.LastLogIndex >= len(rf.log)-1
	}
	isFree := rf.votedFor == noVote || rf.votedFor == args.CandidateId || on("vote-twice")
	if (args.Term == rf.term || on("vote-in-old-term")) && isFree && (isUpToDate || on("vote-for-any-log")) {
		rf.votedFor, reply.VoteGranted = args.CandidateId, true
		rf.persist()
		rf.resetTimer()
	}
}

func (rf *Raft) campaign() {
	if rf.openVotes > 0 && on("wait-for-votes") {
		rf.resetTimer()
		return
	}
	rf.term, rf.votedFor, rf.role, rf.votes = rf.term+1, rf.me, candidate, 1
	if on("call-self") {
		rf.votes = 0
	}
	rf.persist()
	rf.resetTimer()
	args := RequestVoteArgs{rf.term, rf.me, rf.lastIndex(), rf.entry(rf.lastIndex()).Term}
	if on("last-index-without-snapshot") {
		args.LastLogIndex -= rf.base
	}
	for peer := range rf.peers {
		if peer != rf.me || on("call-self") {
			rf.openVotes++
			go rf.requestVote(peer, args)
		}
	}
}

func (rf *Raft) requestVote(peer int, args RequestVoteArgs) {
	defer func() {
		rf.mu.Lock()
		defer rf.mu.Unlock()
		rf.openVotes--
	}()
	if on("one-way-votes") {
		rf.peers[peer].Call("Raft.AskForVote", &args, &Nothing{})
		return
	}
	var reply RequestVoteReply
	for !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
		if !on("retry-at-once") {
			return
		}
	}
	rf.countVote(args, reply)
}

func (rf *Raft) countVote(args RequestVoteArgs, reply RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.seeTerm(reply.Term)
	if rf.role != candidate || !reply.VoteGranted || args.Term != rf.term && !on("count-old-votes") {
		return
	}
	if rf.votes++; rf.votes > len(rf.peers)/2 || on("lead-with-minority") || on("lead-with-half") && 2*rf.votes >= len(rf.peers) {
		rf.role, rf.deadline = leader, time.Now()
		rf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))
		for i := range rf.peers {
			rf.nextIndex[i] = rf.lastIndex() + 1
		}
		if on("no-op") {
			rf.log = append(rf.log, Entry{rf.term, NoOp{rf.me}})
			rf.persist()
		}
		rf.replicate()
	}
}
