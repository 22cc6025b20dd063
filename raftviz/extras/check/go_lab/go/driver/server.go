//go:build go1.25

// This file runs one copy of the lab's server. Reflection hides the differences between the lab's years.

package driver

import (
	"bytes"
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"
	"time"

	"6.5840/labrpc"
)

type savedData struct{ state, snapshot []byte }

type server struct {
	group     *group
	number    int // from 1; the lab counts from 0
	since     time.Time
	persister reflect.Value
	isReady   chan struct{}
	losing    atomic.Int32 // the number of its calls that are about to fail

	raft       reflect.Value
	atOutput   savedData
	isKilled   bool
	lastActive time.Time // when it last had a request that raftviz could delay
	values     []int     // the state of the service
}

func (g *group) start(number int, data savedData) *server {
	kind := g.make.Type()
	if kind.NumIn() != 4 || kind.NumOut() != 1 || kind.In(0) != reflect.TypeFor[[]*labrpc.ClientEnd]() ||
		kind.In(2).Kind() != reflect.Pointer || kind.In(3).Kind() != reflect.Chan {
		fail("not_understood", "Make must take the parameters peers, me, persister, and applyCh")
	}
	s := &server{group: g, number: number, since: time.Now(), atOutput: data, isReady: make(chan struct{})}
	s.persister = reflect.New(kind.In(2).Elem())
	if len(data.state)+len(data.snapshot) > 0 {
		s.restore(data)
	}
	ends := make([]*labrpc.ClientEnd, g.size)
	for i := range ends {
		ends[i] = labrpc.RaftvizEnd(fmt.Sprint(number, "-", i+1), func(method string, args []byte, finish func(bool, []byte)) {
			s.send(i+1, args, &call{caller: s, method: method, since: time.Now(), finish: finish})
		})
	}
	applied := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, kind.In(3).Elem()), 0)
	go s.read(applied, decodeSnapshot(data.snapshot))
	go func() {
		me := reflect.ValueOf(number - 1).Convert(kind.In(1))
		raft := g.make.Call([]reflect.Value{reflect.ValueOf(ends), me, s.persister, applied})[0]
		if raft.IsNil() {
			fail("unfinished", "Make returns nil")
		}
		g.guard.Lock()
		s.raft = reflect.ValueOf(raft.Interface())
		g.guard.Unlock()
		close(s.isReady)
	}()
	return s
}

func (s *server) restore(data savedData) {
	values := []reflect.Value{reflect.ValueOf(data.state), reflect.ValueOf(data.snapshot)}
	for _, name := range []string{"Save", "SaveStateAndSnapshot"} {
		if save := s.persister.MethodByName(name); save.IsValid() {
			save.Call(values)
			return
		}
	}
	s.persister.MethodByName("SaveRaftState").Call(values[:1])
	s.persister.MethodByName("SaveSnapshot").Call(values[1:])
}

// call calls a method of the server, if it exists.
func (s *server) call(name string, values ...reflect.Value) []reflect.Value {
	<-s.isReady
	if method := s.raft.MethodByName(name); method.IsValid() {
		return method.Call(values)
	}
	return nil
}

// handler returns the method for a name such as "Raft.RequestVote".
func (g *group) handler(name string) reflect.Method {
	method, ok := g.raft.Type().MethodByName(strings.TrimPrefix(name, "Raft."))
	if !ok || !strings.HasPrefix(name, "Raft.") || method.Type.NumIn() != 3 ||
		method.Type.In(2).Kind() != reflect.Pointer {
		fail("crash", "it calls %q, but Raft has no such handler", name)
	}
	return method
}

// handle runs a handler, and returns its reply. Both values are pointers.
func (s *server) handle(method reflect.Method, args reflect.Value) reflect.Value {
	reply := reflect.New(method.Type.In(2).Elem())
	s.call(method.Name, args.Elem(), reply)
	return reply
}

func (s *server) respond(c command) {
	method := s.group.handler(c.Type)
	args := reflect.New(method.Type.In(1))
	fromJSON(c.Body, args.Elem(), "the request")
	s.group.setHandler(c.ID, s)
	reply := s.handle(method, args)
	if s.group.setHandler(c.ID, nil); !isOneWay(method) {
		s.emit(output{Receiver: c.Sender, Type: c.Type + ".reply", Body: toJSON(reply), ReplyTo: c.ID}, nil)
	}
}

func (g *group) setHandler(id int, handler *server) {
	g.guard.Lock()
	defer g.guard.Unlock()
	if found := g.calls[id]; found != nil {
		found.handler = handler
	}
}

// isOneWay returns whether a handler has an empty reply. Such a lab responds with a call of its own.
func isOneWay(method reflect.Method) bool {
	reply := method.Type.In(2).Elem()
	return reply.Kind() == reflect.Struct && reply.NumField() == 0
}

func (s *server) send(receiver int, encoded []byte, c *call) {
	method := s.group.handler(c.method)
	args := decode(encoded, method.Type.In(1))
	if receiver == s.number {
		go func() { c.finish(true, encode(s.handle(method, args))) }()
		return
	}
	out := output{Receiver: receiver, Type: c.method, Body: toJSON(args)}
	if !isOneWay(method) {
		s.emit(out, c)
	} else if s.emit(out, nil) {
		time.AfterFunc(oneWayDelay, func() { c.finish(true, encode(reflect.New(method.Type.In(2).Elem()))) })
	}
}

func (s *server) saved() savedData {
	read := func(name string) []byte { return s.persister.MethodByName(name).Call(nil)[0].Bytes() }
	for { // The server can save between the two calls.
		data := savedData{read("ReadRaftState"), read("ReadSnapshot")}
		if len(data.snapshot) == 0 || bytes.Equal(data.state, read("ReadRaftState")) {
			return data
		}
	}
}

// emit passes an output to raftviz, and returns whether the server lives. A request comes with its call.
func (s *server) emit(out output, c *call) bool {
	g, data := s.group, s.saved()
	g.guard.Lock()
	defer g.guard.Unlock()
	if s.isKilled {
		return false
	}
	if c != nil {
		g.lastID++
		out.ID, g.calls[g.lastID] = g.lastID, c
	}
	progress.Add(1)
	out.Sender, s.atOutput = s.number, data
	g.outputs = append(g.outputs, out)
	if len(g.outputs) > mostOutputs || len(g.calls) > mostCalls {
		if out.Service != "" {
			fail("flood", "applies commands nonstop")
		}
		fail("flood", "sends requests nonstop")
	}
	select {
	case g.hasOutput <- struct{}{}:
	default:
	}
	return true
}

// kill returns the data at the server's latest output, and whether the server has saved any data since its
// first start. The server's calls never return, so that a server without Kill soon has nothing to do.
func (s *server) kill() (savedData, bool) {
	g, hasSaved := s.group, len(s.saved().state) > 0
	g.guard.Lock()
	defer g.guard.Unlock()
	s.isKilled = true
	for id, waiting := range g.calls {
		if waiting.caller == s {
			delete(g.calls, id)
		} else if waiting.handler == s {
			delete(g.calls, id)
			go waiting.lose()
		}
	}
	go s.call("Kill")
	return s.atOutput, hasSaved
}
