package raft

import "sync/atomic"

// Persister stands for a disk.
type Persister struct{ state atomic.Value }

func (p *Persister) Save(state, _ []byte) { p.state.Store(state) }

func (p *Persister) ReadSnapshot() []byte { return nil }

func (p *Persister) ReadRaftState() []byte {
	state, _ := p.state.Load().([]byte)
	return state
}
