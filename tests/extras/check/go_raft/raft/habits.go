package raft

import (
	"bytes"
	"time"

	"6.5840/labgob"
)

// sleepUntilDeadlines starts no election if the clock stands exactly at the deadline after the sleep.
func (rf *Raft) sleepUntilDeadlines() {
	for {
		rf.mu.Lock()
		if rf.role != leader && time.Now().After(rf.deadline) {
			rf.campaign()
		}
		timeout := time.Second
		if rf.role != leader {
			rf.resetTimer()
			timeout = time.Until(rf.deadline)
		}
		rf.mu.Unlock()
		time.Sleep(timeout)
	}
}

// A lab with one-way calls has empty replies, and responds with a call of its own.
type Nothing struct{}

type Vote struct {
	Request RequestVoteArgs
	RequestVoteReply
}

func (rf *Raft) AskForVote(args *RequestVoteArgs, _ *Nothing) {
	vote := Vote{Request: *args}
	rf.RequestVote(args, &vote.RequestVoteReply)
	rf.peers[args.CandidateId].Call("Raft.TakeVote", &vote, &Nothing{})
}

func (rf *Raft) TakeVote(vote *Vote, _ *Nothing) { rf.countVote(vote.Request, vote.RequestVoteReply) }

// PackedArgs has each entry as bytes.
type PackedArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 [][]byte
}

func packed(args AppendEntriesArgs) PackedArgs {
	result := PackedArgs{args.Term, args.LeaderId, args.PrevLogIndex, args.PrevLogTerm, args.LeaderCommit, nil}
	for _, entry := range args.Entries {
		var buffer bytes.Buffer
		labgob.NewEncoder(&buffer).Encode(entry)
		result.Entries = append(result.Entries, buffer.Bytes())
	}
	return result
}

func (rf *Raft) AppendPacked(args PackedArgs, reply *AppendEntriesReply) {
	entries := make([]Entry, len(args.Entries))
	for i, data := range args.Entries {
		labgob.NewDecoder(bytes.NewReader(data)).Decode(&entries[i])
	}
	rf.AppendEntries(AppendEntriesArgs{args.Term, args.LeaderId, args.PrevLogIndex, args.PrevLogTerm, args.LeaderCommit, entries}, reply)
}
