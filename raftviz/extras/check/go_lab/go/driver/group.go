//go:build go1.25

// This file executes the commands of raftviz, and owns the clock.

package driver

import (
	"math/rand"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	labSync "6.5840/raftviz/sync"
)

const (
	// A lost call fails after this time. If it failed at once, a loop that retries would stop the time.
	lossDelay = 20 * time.Millisecond
	// A call with an empty reply returns after this time, for the same reason.
	oneWayDelay = 100 * time.Microsecond
	// Labs seed their random timeouts with the time, so two servers must not start at the same time.
	startDistance = 1013 * time.Microsecond
	hangInterval  = 50 * time.Millisecond
	mostOutputs   = 5000
	mostCalls     = 50000
)

// A call is a request that waits for its reply.
type call struct {
	caller  *server
	method  string
	since   time.Time
	finish  func(ok bool, reply []byte)
	handler *server // while its handler runs
}

type group struct {
	make, raft  reflect.Value
	size        int
	isVirtual   bool
	longestLock time.Duration
	began       time.Time
	lastDelay   time.Time // when a delayed reply last explained a locked mutex
	servers     map[int]*server
	hasOutput   chan struct{}

	guard   sync.Mutex // protects the fields below, and those of the servers
	outputs []output
	calls   map[int]*call
	lastID  int

	habits       map[int]habits
	serviceCalls []*serviceCall
	nextRead     time.Time // when the last pause of a slow reader ends
}

// Run serves raftviz until the process ends. It needs the lab's function Make, and a nil *Raft.
func Run(t *testing.T, makeRaft, raft any) {
	g := &group{make: reflect.ValueOf(makeRaft), raft: reflect.ValueOf(raft)}
	g.size, _ = strconv.Atoi(os.Getenv("RAFTVIZ_SERVERS"))
	g.isVirtual = os.Getenv("RAFTVIZ_TIME") == "virtual"
	begin := applySeed()
	if os.Getenv("RAFTVIZ_HAS_HUNG") != "" {
		labSync.NameAllHolders()
	}
	// Waiting for a channel from outside the bubble stops the virtual time.
	batches := make(chan []command, 1)
	go readCommands(batches)
	go limitMemory()
	if !g.isVirtual {
		g.longestLock = 10 * time.Second
		g.serve(batches)
	}
	synctest.Test(t, func(*testing.T) {
		time.Sleep(time.Until(begin))
		labSync.PauseBusyLoops()
		g.longestLock = 1500 * time.Millisecond
		g.serve(batches)
	})
}

// applySeed sets both sources of a lab's random timeouts: the package rand, and the time that it returns.
func applySeed() time.Time {
	seed, _ := strconv.Atoi(os.Getenv("RAFTVIZ_SEED"))
	for range make([]struct{}, seed%4999*7) {
		rand.Int()
	}
	begin := time.Date(2037, 1, 1, 0, 0, 0, 0, time.UTC)
	for begin.Before(time.Now()) { // The lab's global variables can contain the real time.
		begin = begin.AddDate(1, 0, 0)
	}
	return begin.Add(time.Duration(seed) * 1_037_123_457)
}

func (g *group) serve(batches <-chan []command) {
	g.began, g.hasOutput = time.Now(), make(chan struct{}, 1)
	g.servers, g.calls, g.habits = map[int]*server{}, map[int]*call{}, map[int]habits{}
	for batch := range batches {
		fields := map[string]any{}
		for _, next := range batch {
			if g.execute(next, fields); next.Do == "write_together" {
				runtime.Gosched() // The calls reach their first unlock, and continue beside the next command.
			} else {
				g.settle()
			}
		}
		fields["time_ns"] = time.Since(g.began)
		report(fields)
	}
}

// settle returns when all goroutines of the lab wait.
func (g *group) settle() {
	if g.isVirtual {
		synctest.Wait()
	} else {
		time.Sleep(time.Millisecond)
	}
	progress.Add(1)
}

func (g *group) execute(c command, fields map[string]any) {
	target := g.servers[c.Server]
	switch c.Do {
	case "start":
		if len(g.servers) > 0 {
			time.Sleep(startDistance)
			g.began = g.began.Add(startDistance)
		}
		g.servers[c.Server] = g.start(c.Server, savedData{})
	case "restart":
		data, hasSaved := target.kill()
		g.settle()
		labSync.IgnoreExistingMutexes()
		g.guard.Lock()
		g.outputs = append(g.outputs, output{Sender: c.Server, Service: "restarted", Body: facts{"index": len(decodeSnapshot(data.snapshot))}})
		g.guard.Unlock()
		g.servers[c.Server], fields["has_saved"] = g.start(c.Server, data), hasSaved
	case "request":
		if target != nil {
			go target.respond(c)
		}
	case "reply":
		if found := g.takeCall(c.ID); found != nil {
			reply := reflect.New(g.handler(found.method).Type.In(2).Elem())
			fromJSON(c.Body, reply.Elem(), "the reply")
			go found.finish(true, encode(reply))
		}
	case "lose":
		if found := g.takeCall(c.ID); found != nil {
			go found.lose()
		}
	case "write":
		if target != nil {
			go target.write(false, c.Value)
		}
	case "write_together":
		labSync.Interleaves.Store(true)
		for _, value := range c.Values {
			go target.write(false, value)
		}
		go target.getState(false)
	case "serve":
		g.setHabits(c.Server, c.Habits)
	case "snapshot":
		g.guard.Lock()
		go target.takeSnapshot(false, target.values[:min(c.Value, len(target.values))])
		g.guard.Unlock()
	case "get_state":
		go target.getState(false)
	case "saved":
		data := target.saved()
		fields["saved"] = facts{"state_size": len(data.state), "size": len(data.snapshot), "values": decodeSnapshot(data.snapshot)}
	case "wait":
		fields["outputs"] = g.wait(c.Duration)
	}
}

// lose waits longer if many calls fail, because some labs start one more loop of retries with each heartbeat.
func (c *call) lose() {
	time.Sleep(lossDelay * time.Duration(max(1, c.caller.losing.Add(1)/4)))
	c.caller.losing.Add(-1)
	c.finish(false, nil)
}

func (g *group) takeCall(id int) *call {
	g.guard.Lock()
	defer g.guard.Unlock()
	found := g.calls[id]
	delete(g.calls, id)
	return found
}

func (g *group) wait(duration time.Duration) []output {
	for end := time.Now().Add(duration); ; {
		g.guard.Lock()
		outputs := g.outputs
		g.outputs = nil
		g.guard.Unlock()
		left := time.Until(end)
		if len(outputs) > 0 || left <= 0 {
			return outputs
		}
		select {
		case <-g.hasOutput:
		case <-time.After(min(left, hangInterval)):
		}
		g.settle()
		g.detectHang()
	}
}

// detectHang fails if a mutex stays locked, unless its holder may wait for a reply that raftviz delays.
func (g *group) detectHang() {
	g.guard.Lock()
	defer g.guard.Unlock()
	for _, s := range g.servers {
		if !s.raft.IsValid() && time.Since(s.since) > g.longestLock {
			fail("hang", "Make doesn't return")
		}
	}
	if time.Since(g.nextRead) < g.longestLock {
		return
	}
	g.detectStuckService()
	since, holder := labSync.OldestLock()
	if time.Since(since) < g.longestLock {
		return
	}
	for _, waiting := range g.calls {
		if !waiting.since.Before(since) {
			g.lastDelay = time.Now()
		}
	}
	if time.Since(g.lastDelay) > g.longestLock {
		deadlock := facts{"lock": holder.String(), "holder": holder.Goroutine}
		if waiting := g.stuckCall(func(one *serviceCall) bool { return one.isReader }); waiting != nil {
			deadlock = waiting.deadlock()
		}
		failWith(facts{"trouble": "hang", "deadlock": deadlock})
	}
}

// detectStuckService fails if a call of the service does not return, although its server waits for nothing.
// In a cluster, the requests of the other servers hide such a hang from detectHang.
func (g *group) detectStuckService() {
	for _, waiting := range g.calls {
		if waiting.handler == nil {
			waiting.caller.lastActive = time.Now()
		}
	}
	isStuck := func(one *serviceCall) bool {
		_, hasHabits := g.habits[one.server.number]
		return hasHabits && time.Since(one.since) > g.longestLock && time.Since(one.server.lastActive) > g.longestLock
	}
	if waiting := g.stuckCall(isStuck); waiting != nil {
		failWith(facts{"trouble": "hang", "deadlock": waiting.deadlock()})
	}
}

// stuckCall returns a call that has waited for long. It prefers that of a reader, which can be the cause.
func (g *group) stuckCall(accepts func(*serviceCall) bool) (found *serviceCall) {
	for _, one := range g.serviceCalls {
		isOld := !one.server.isKilled && time.Since(one.since) > g.longestLock/2
		if isOld && accepts(one) && (found == nil || one.isReader && !found.isReader) {
			found = one
		}
	}
	return found
}
