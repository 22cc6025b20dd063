// Package raft is a small Raft with the interface of the Go lab. RAFT_SWITCH enables a bug or a habit.
package raft

import (
	"bytes"
	"fmt"
	"math/rand"
	"os"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
)

var enabled = os.Getenv("RAFT_SWITCH")

func on(name string) bool { return enabled == name }

const (
	follower = iota
	candidate
	leader
	noVote = -1
)

type Entry struct {
	Term    int
	Command interface{}
}

// NoOp is a command that JSON cannot describe.
type NoOp struct{ Leader int }

type savedState struct {
	Term, VotedFor, Base int
	Log                  []Entry
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	random    *rand.Rand
	isKilled  bool

	term, votedFor        int
	log                   []Entry // It begins with the snapshot's last entry, or a placeholder.
	base                  int     // the index of log[0]
	snapshot              []byte
	role, votes           int
	openVotes             int // the vote requests that have not returned
	commitIndex, applied  int
	nextIndex, matchIndex []int
	deadline              time.Time
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	labgob.Register(NoOp{})
	rf := &Raft{peers: peers, me: me, persister: persister, votedFor: noVote, log: []Entry{{}}}
	rf.random = rand.New(rand.NewSource(time.Now().UnixNano()))
	var saved savedState
	if labgob.NewDecoder(bytes.NewReader(persister.ReadRaftState())).Decode(&saved) == nil {
		rf.term, rf.votedFor, rf.log = saved.Term, saved.VotedFor, saved.Log
		rf.restoreSnapshot(saved.Base)
	}
	rf.resetTimer()
	rf.misbehaveAtStart(applyCh)
	if on("sleep-until-deadline") {
		go rf.sleepUntilDeadlines()
	}
	if !on("unfinished") {
		go rf.run()
		go rf.apply(applyCh)
	}
	return rf
}

func (rf *Raft) Kill() {
	rf.mu.Lock()
	rf.isKilled = true
	if !on("locked-after-kill") {
		rf.mu.Unlock()
	}
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock() // reader-waits
	defer rf.mu.Unlock()
	return rf.term, rf.role == leader || on("candidate-claims-lead") && rf.role != follower
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader || on("only-elections") {
		return 0, rf.term, on("follower-claims-start")
	}
	if on("start-in-two-steps") {
		rf.mu.Unlock()
		rf.mu.Lock()
	}
	if on("encoded-commands") {
		command = []byte(fmt.Sprint(command))
	}
	if !on("start-merges-commands") || rf.entry(rf.lastIndex()).Command != command {
		rf.log = append(rf.log, Entry{rf.term, command})
	}
	rf.persist()
	return rf.startedIndex(), rf.term, true
}

func (rf *Raft) run() {
	for ; ; time.Sleep(10 * time.Millisecond) {
		rf.mu.Lock()
		if rf.isKilled {
			rf.mu.Unlock()
			return
		}
		if on("sleep-with-mutex") {
			time.Sleep(3 * time.Millisecond)
		}
		if time.Now().After(rf.deadline) {
			if rf.role == leader {
				rf.replicate()
			} else if !on("sleep-until-deadline") {
				rf.campaign()
			}
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) apply(applyCh chan ApplyMsg) {
	for ; ; time.Sleep(10 * time.Millisecond) {
		rf.mu.Lock() // applier-locks
		for !rf.isKilled && rf.applied < rf.commitIndex && rf.applied < rf.lastIndex() {
			rf.deliver(applyCh, rf.letSnapshotOvertake(rf.nextMessage(), applyCh))
		}
		isKilled := rf.isKilled
		rf.mu.Unlock()
		if isKilled {
			return
		}
	}
}

func (rf *Raft) nextMessage() ApplyMsg {
	if rf.applied < rf.base {
		return rf.snapshotMessage()
	}
	rf.applied++
	return ApplyMsg{Command: rf.entry(rf.applied).Command, CommandIndex: rf.applied, CommandValid: true}
}

func (rf *Raft) entry(index int) Entry { return rf.log[index-rf.base] }

func (rf *Raft) lastIndex() int { return rf.base + len(rf.log) - 1 }

func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(time.Duration(300+rf.random.Intn(300)) * time.Millisecond)
}

func (rf *Raft) persist() {
	saved := savedState{rf.term, rf.votedFor, rf.base, rf.log}
	if on("vote-not-saved") {
		saved.VotedFor = noVote
	}
	if on("log-not-saved") {
		saved.Log = rf.log[:1]
	}
	var encoded bytes.Buffer
	labgob.NewEncoder(&encoded).Encode(saved)
	if on("save-after-responding") {
		go rf.persister.Save(encoded.Bytes(), rf.savedSnapshot())
	} else if !on("nothing-saved") {
		rf.persister.Save(encoded.Bytes(), rf.savedSnapshot())
	}
}

func (rf *Raft) seeTerm(term int) {
	if term > rf.term {
		if rf.role == leader {
			rf.resetTimer()
		}
		rf.term, rf.votedFor, rf.role = term, noVote, follower
		rf.persist()
	}
}
