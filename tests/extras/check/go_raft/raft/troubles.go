package raft

import (
	"fmt"
	"log"
	"os"
	"runtime"
	"sync/atomic"
	"time"
)

// A channel that is older than the virtual time stops this time while a goroutine waits for it.
var globalChannel = make(chan bool)

var globalLogger = log.New(os.Stdout, "", 0)

func (rf *Raft) misbehaveAtStart(applyCh chan ApplyMsg) {
	switch enabled {
	case "print":
		for i := 0; i < 20000; i++ {
			fmt.Print("@raftviz {\n")
		}
		globalLogger.Print("from the logger")
		fmt.Print("without an end")
		os.WriteFile("server.log", nil, 0o600)
	case "loop-variable":
		var pointers []*int
		for i := 0; i < 2; i++ {
			pointers = append(pointers, &i)
		}
		fmt.Println("shared:", pointers[0] == pointers[1])
	case "poll-with-mutex":
		go func() {
			for isKilled := false; !isKilled; {
				rf.mu.Lock()
				isKilled = rf.isKilled
				rf.mu.Unlock()
			}
		}()
	case "global-channel":
		go func() { <-globalChannel }()
	case "make-never-returns":
		<-make(chan bool)
	case "flood-requests":
		go func() {
			for {
				go rf.requestVote((rf.me+1)%len(rf.peers), RequestVoteArgs{})
				runtime.Gosched()
			}
		}()
	case "flood-applies":
		go func() {
			for {
				applyCh <- ApplyMsg{Command: 770001, CommandValid: true}
			}
		}()
	case "unknown-handler":
		go rf.peers[0].Call("Raft.Missing", 1, new(int))
	}
}

// The tests find the lines by the comments.
func (rf *Raft) misbehaveInHandler() {
	switch enabled {
	case "panic":
		fmt.Println("before the panic")
		rf.term = rf.log[len(rf.log)].Term // panic
	case "fatal":
		log.Fatalf("term %d is odd", 7) // fatal
	case "exit":
		os.Exit(3)
	case "unlock-twice":
		rf.mu.Unlock()
		rf.mu.Unlock() // unlock-twice
	case "deadlock":
		rf.mu.Unlock()
		rf.mu.Lock() // deadlock
		rf.mu.Lock() // waiting
	case "endless-loop":
		for count := new(int64); ; atomic.AddInt64(count, 1) { // endless-loop
		}
	case "call-with-mutex":
		rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.RequestVote", RequestVoteArgs{}, new(RequestVoteReply))
		time.Sleep(time.Millisecond)
	}
}
