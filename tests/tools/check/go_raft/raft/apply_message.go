package raft

type ApplyMsg struct {
	Command      interface{}
	CommandIndex int
	CommandValid bool
}
