package raft

import "sync/atomic"

// Persister stands for a disk.
type Persister struct{ files atomic.Value }

func (p *Persister) Save(state, snapshot []byte) { p.files.Store([2][]byte{state, snapshot}) }

func (p *Persister) ReadRaftState() []byte { return p.read()[0] }

func (p *Persister) ReadSnapshot() []byte { return p.read()[1] }

func (p *Persister) read() [2][]byte {
	files, _ := p.files.Load().([2][]byte)
	return files
}
