//go:build go1.25

// Package sync replaces the standard package in the lab's package raft.
//
// Virtual time stands still while a goroutine waits for a standard mutex. But a correct lab can sleep or
// call another server while it holds its mutex. These mutexes wait on channels, so the time continues.
package sync

import (
	"fmt"
	"math"
	"path"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Once      = sync.Once
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

func NewCond(locker Locker) *Cond { return sync.NewCond(locker) }

const (
	// So many locks in one millisecond show that the lab has a loop without a pause.
	locksOfBusyLoop = 20000
	// From then on, a goroutine sleeps after so many locks. Otherwise, the loop would stop the time.
	locksBeforePause = 40
)

var (
	guard      sync.Mutex // protects the variables below and the fields of all mutexes
	contended  = map[*RWMutex]bool{}
	generation = 1
	locksAt    = map[[3]uintptr]int{}
	namedLocks = 10 // for each line, because finding the number of a goroutine is slow
	pauses     struct {
		enabled      bool
		millisecond  int64
		locks, limit int
	}
)

// Interleaves lets other goroutines run after each unlock, as they can with several processors.
var Interleaves atomic.Bool

// A Caller is a goroutine at the line where it locks a mutex.
type Caller struct {
	frames    [3]uintptr // enough to get past the methods of this package and of Cond
	Goroutine int        // 0 if it is unknown
}

// Goroutine returns the number that the current goroutine has in Go's stacks.
func Goroutine() (number int) {
	var header [32]byte
	fmt.Sscanf(string(header[:runtime.Stack(header[:], false)]), "goroutine %d", &number)
	return number
}

type waiter struct {
	from   Caller
	writes bool
	turn   chan struct{}
}

// RWMutex serves the waiting goroutines in their order.
type RWMutex struct {
	readers    int
	written    bool
	waiters    []waiter
	since      time.Time
	from       Caller
	generation int
}

func (m *RWMutex) Lock()           { m.acquire(true, true) }
func (m *RWMutex) RLock()          { m.acquire(false, true) }
func (m *RWMutex) TryLock() bool   { return m.acquire(true, false) }
func (m *RWMutex) TryRLock() bool  { return m.acquire(false, false) }
func (m *RWMutex) Unlock()         { m.release(true) }
func (m *RWMutex) RUnlock()        { m.release(false) }
func (m *RWMutex) RLocker() Locker { return (*readLocker)(m) }

type readLocker RWMutex

func (r *readLocker) Lock()   { (*RWMutex)(r).RLock() }
func (r *readLocker) Unlock() { (*RWMutex)(r).RUnlock() }

type Mutex struct{ inner RWMutex }

func (m *Mutex) Lock()         { m.inner.Lock() }
func (m *Mutex) TryLock() bool { return m.inner.TryLock() }
func (m *Mutex) Unlock()       { m.inner.Unlock() }

func (m *RWMutex) acquire(writes, waits bool) bool {
	var from Caller
	runtime.Callers(3, from.frames[:])
	guard.Lock()
	if needsPause() {
		guard.Unlock()
		time.Sleep(time.Millisecond)
		guard.Lock()
	}
	if locksAt[from.frames]++; locksAt[from.frames] < namedLocks || m.written || m.readers > 0 {
		from.Goroutine = Goroutine()
	}
	if m.generation == 0 {
		m.generation = generation
	}
	taken := len(m.waiters) == 0 && m.take(writes, from)
	if taken || !waits {
		guard.Unlock()
		return taken
	}
	turn := make(chan struct{})
	m.waiters = append(m.waiters, waiter{from, writes, turn})
	contended[m] = true
	guard.Unlock()
	<-turn
	return true
}

func (m *RWMutex) take(writes bool, from Caller) bool {
	if m.written || writes && m.readers > 0 {
		return false
	}
	if m.written = writes; !writes {
		m.readers++
	}
	m.since, m.from = time.Now(), from
	return true
}

func (m *RWMutex) release(writes bool) {
	guard.Lock()
	if writes && !m.written || !writes && m.readers == 0 {
		guard.Unlock()
		panic("sync: unlock of unlocked mutex")
	}
	if m.written = false; !writes {
		m.readers--
	}
	for len(m.waiters) > 0 && m.take(m.waiters[0].writes, m.waiters[0].from) {
		close(m.waiters[0].turn)
		if m.waiters = m.waiters[1:]; len(m.waiters) == 0 {
			delete(contended, m)
		}
	}
	guard.Unlock()
	if Interleaves.Load() {
		runtime.Gosched()
	}
}

func needsPause() bool {
	if !pauses.enabled {
		return false
	}
	if now := time.Now().UnixMilli(); now != pauses.millisecond {
		pauses.millisecond, pauses.locks = now, 0
	}
	if pauses.locks++; pauses.locks < pauses.limit {
		return false
	}
	pauses.locks, pauses.limit = 0, locksBeforePause
	return true
}

// PauseBusyLoops lets loops that lock a mutex again and again take virtual time.
func PauseBusyLoops() {
	guard.Lock()
	defer guard.Unlock()
	pauses.enabled, pauses.limit = true, locksOfBusyLoop
}

// NameAllHolders lets a run know which goroutine has locked a mutex, however long it is.
func NameAllHolders() {
	guard.Lock()
	defer guard.Unlock()
	namedLocks = math.MaxInt
}

// IgnoreExistingMutexes hides them from OldestLock, because a killed server can keep its mutex for ever.
func IgnoreExistingMutexes() {
	guard.Lock()
	defer guard.Unlock()
	generation++
}

// OldestLock returns when and where a mutex was locked for which goroutines wait. Without one, it returns now.
func OldestLock() (time.Time, Caller) {
	guard.Lock()
	defer guard.Unlock()
	oldest, from := time.Now(), Caller{}
	for m := range contended {
		if m.generation == generation && m.since.Before(oldest) {
			oldest, from = m.since, m.from
		}
	}
	return oldest, from
}

// HolderFor returns who has locked the mutex for which a goroutine waits.
func HolderFor(goroutine int) (holder Caller, isWaiting bool) {
	guard.Lock()
	defer guard.Unlock()
	for m := range contended {
		for _, one := range m.waiters {
			if one.from.Goroutine == goroutine {
				return m.from, true
			}
		}
	}
	return holder, false
}

// String returns the line of the lab, such as "raft.go:12".
func (c Caller) String() string {
	for frames := runtime.CallersFrames(c.frames[:]); ; {
		frame, more := frames.Next()
		if !more || !strings.HasSuffix(path.Dir(frame.File), "/sync") {
			return fmt.Sprint(path.Base(frame.File), ":", frame.Line)
		}
	}
}
