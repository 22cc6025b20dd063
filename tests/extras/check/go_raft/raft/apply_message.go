package raft

type ApplyMsg struct {
	Command      interface{}
	CommandIndex int
	CommandValid bool

	Snapshot                    []byte
	SnapshotIndex, SnapshotTerm int
	SnapshotValid               bool
}
