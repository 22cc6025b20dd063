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
	Term, VotedFor int
	Log            []Entry
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	random    *rand.Rand
	isKilled  bool

	term, votedFor        int
	log                   []Entry // The entry at index 0 is a placeholder.
	role, votes           int
	commitIndex           int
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
	}
	rf.resetTimer()
	rf.misbehaveAtStart(applyCh)
	if on("sleep-until-deadline") {
		go rf.sleepUntilDeadlines()
	}
	if !on("unfinished") {
		go rf.run(applyCh)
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

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader || on("only-elections") {
		return 0, rf.term, false
	}
	if on("encoded-commands") {
		command = []byte(fmt.Sprint(command))
	}
	rf.log = append(rf.log, Entry{rf.term, command})
	rf.persist()
	return rf.lastIndex(), rf.term, true
}

func (rf *Raft) run(applyCh chan ApplyMsg) {
	for applied := 0; ; time.Sleep(10 * time.Millisecond) {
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
		for ; applied < rf.commitIndex && applied < rf.lastIndex(); applied++ {
			applyCh <- ApplyMsg{Command: rf.log[applied+1].Command, CommandIndex: applied + 1, CommandValid: true}
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) lastIndex() int { return len(rf.log) - 1 }

func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(time.Duration(300+rf.random.Intn(300)) * time.Millisecond)
}

func (rf *Raft) persist() {
	saved := savedState{rf.term, rf.votedFor, rf.log}
	if on("vote-not-saved") {
		saved.VotedFor = noVote
	}
	if on("log-not-saved") {
		saved.Log = rf.log[:1]
	}
	var encoded bytes.Buffer
	labgob.NewEncoder(&encoded).Encode(saved)
	if on("save-after-responding") {
		go rf.persister.Save(encoded.Bytes(), nil)
	} else if !on("nothing-saved") {
		rf.persister.Save(encoded.Bytes(), nil)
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
