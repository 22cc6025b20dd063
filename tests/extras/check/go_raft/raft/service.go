package raft

import "time"

// deliver is called with the mutex. The tests find the lines by the comments.
func (rf *Raft) deliver(applyCh chan ApplyMsg, message ApplyMsg) {
	if on("apply-with-mutex") {
		applyCh <- message // applier-sends
		return
	}
	if on("second-snapshot-forgotten") && message.SnapshotValid {
		defer func() { rf.applied = rf.base }()
	}
	rf.mu.Unlock()
	defer rf.mu.Lock()
	switch enabled {
	case "skip-slow-reader":
		select {
		case applyCh <- message:
		case <-time.After(50 * time.Millisecond):
		}
	case "skip-entry-40":
		if message.CommandIndex != 40 {
			applyCh <- message
		}
	case "apply-twice":
		applyCh <- message
		applyCh <- message
	case "apply-in-goroutines":
		go func() { applyCh <- message }()
	default:
		applyCh <- message
	}
}

// startedIndex is called with the mutex.
func (rf *Raft) startedIndex() int {
	switch enabled {
	case "start-index-too-high":
		return rf.lastIndex() + 1
	case "start-index-in-trimmed-log":
		return len(rf.log) - 1
	case "start-index-after-unlock":
		rf.mu.Unlock()
		rf.mu.Lock()
	case "start-waits-for-commit":
		for rf.role == leader && rf.commitIndex < rf.lastIndex() {
			rf.mu.Unlock()
			time.Sleep(10 * time.Millisecond)
			rf.mu.Lock()
		}
	}
	return rf.lastIndex()
}
