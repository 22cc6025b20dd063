//go:build go1.25

// This file plays the service above a server: it reads applyCh, and calls Start, GetState and Snapshot.

package driver

import (
	"bytes"
	"reflect"
	"slices"
	"time"

	"6.5840/labgob"
	labSync "6.5840/raftviz/sync"
)

// The habits of a service stay the same after a restart.
type habits struct {
	Delay         time.Duration // after each message, before the reader's calls
	SnapshotEvery int
	GetsState     bool  // whether the reader calls GetState after each entry
	Writes        []int // the reader passes one of them to Start after each entry
}

// A serviceCall is a call of Start, GetState or Snapshot that has not returned.
type serviceCall struct {
	server    *server
	name      string
	isReader  bool
	since     time.Time
	goroutine int
}

func (c *serviceCall) deadlock() facts {
	found := facts{"call": c.name, "caller": c.goroutine, "is_reader": c.isReader}
	if holder, isWaiting := labSync.HolderFor(c.goroutine); isWaiting {
		found["lock"], found["holder"] = holder.String(), holder.Goroutine
	}
	return found
}

type facts = map[string]any

// encodeSnapshot uses the format of the course's tests. The command of entry i is values[i-1].
func encodeSnapshot(values []int) []byte {
	commands := []any{0}
	for _, value := range values {
		commands = append(commands, value)
	}
	var buffer bytes.Buffer
	encoder := labgob.NewEncoder(&buffer)
	encoder.Encode(len(values))
	encoder.Encode(commands)
	return buffer.Bytes()
}

// decodeSnapshot returns nil if the service has not written these bytes.
func decodeSnapshot(data []byte) (values []int) {
	var index int
	var commands []any
	decoder := labgob.NewDecoder(bytes.NewBuffer(data))
	if len(data) == 0 || decoder.Decode(&index) != nil || decoder.Decode(&commands) != nil || len(commands) != index+1 {
		return nil
	}
	for _, command := range commands[1:] {
		value, _ := command.(int)
		values = append(values, value)
	}
	return values
}

// field returns the first of these fields that has the type T, because the names differ between the years.
func field[T any](message reflect.Value, names ...string) (value T, ok bool) {
	for _, name := range names {
		if found := message.FieldByName(name); found.IsValid() && found.CanInterface() {
			if value, ok = found.Interface().(T); ok {
				break
			}
		}
	}
	return value, ok
}

func (s *server) habits() habits {
	s.group.guard.Lock()
	defer s.group.guard.Unlock()
	if s.isKilled {
		return habits{}
	}
	return s.group.habits[s.number]
}

// read receives from applyCh. Like the course's tests, it begins with the saved snapshot.
func (s *server) read(applied reflect.Value, values []int) {
	s.keep(values)
	for message, ok := applied.Recv(); ok; message, ok = applied.Recv() {
		message = reflect.Indirect(message)
		isCommand, hasFlag := field[bool](message, "CommandValid")
		isSnapshot, _ := field[bool](message, "SnapshotValid", "UseSnapshot")
		index, _ := field[int](message, "CommandIndex", "Index")
		value, _ := field[int](message, "Command")
		isCommand = !isSnapshot && (isCommand || !hasFlag)
		isNext := !isSnapshot && index == len(values)+1 && (isCommand || value == 0) // or a no-op
		if isSnapshot {
			values = s.install(message, values)
		} else if isCommand || isNext {
			s.tell("entry", facts{"index": index, "value": value})
		}
		if isNext {
			values = append(values, value)
		}
		s.keep(values)
		own := s.habits()
		if s.pause(own.Delay); isNext && isCommand {
			s.react(own, values)
		}
	}
}

func (s *server) keep(values []int) {
	s.group.guard.Lock()
	defer s.group.guard.Unlock()
	s.values = values
}

func (s *server) pause(delay time.Duration) {
	if delay > 0 {
		s.group.guard.Lock()
		if end := time.Now().Add(delay); end.After(s.group.nextRead) {
			s.group.nextRead = end
		}
		s.group.guard.Unlock()
		time.Sleep(delay)
	}
}

// install returns the service's state after a message with a snapshot.
func (s *server) install(message reflect.Value, values []int) []int {
	data, _ := field[[]byte](message, "Snapshot")
	index, _ := field[int](message, "SnapshotIndex", "Index")
	term, _ := field[int](message, "SnapshotTerm")
	answer := s.invoke(true, "CondInstallSnapshot", term, index, data)
	if len(answer) == 1 && answer[0] == false {
		return values
	}
	values = decodeSnapshot(data)
	s.tell("snapshot", facts{"index": index, "term": term, "values": values, "size": len(data), "was_asked": answer != nil})
	return values
}

// react makes the reader's calls after an entry.
func (s *server) react(own habits, values []int) {
	if own.SnapshotEvery > 0 && len(values)%own.SnapshotEvery == 0 {
		s.takeSnapshot(true, values)
	}
	if own.GetsState {
		s.getState(true)
	}
	if len(own.Writes) > 0 {
		value := own.Writes[0]
		own.Writes = own.Writes[1:]
		s.group.setHabits(s.number, own)
		s.write(true, value)
	}
}

func (s *server) takeSnapshot(isReader bool, values []int) {
	s.invoke(isReader, "Snapshot", len(values), encodeSnapshot(values))
	s.tell("snapshot_taken", facts{"index": len(values)})
}

func (g *group) setHabits(server int, own habits) {
	g.guard.Lock()
	defer g.guard.Unlock()
	g.habits[server] = own
}

func (s *server) write(isReader bool, value int) {
	if results := s.invoke(isReader, "Start", value); len(results) == 3 {
		s.tell("started", facts{"value": value, "index": results[0], "term": results[1], "is_leader": results[2]})
	}
}

func (s *server) getState(isReader bool) {
	if results := s.invoke(isReader, "GetState"); len(results) == 2 {
		s.tell("state", facts{"term": results[0], "is_leader": results[1]})
	}
}

// invoke calls a method for the service. It returns nil if the lab has no such method.
func (s *server) invoke(isReader bool, name string, arguments ...any) (results []any) {
	g, waiting := s.group, &serviceCall{s, name, isReader, time.Now(), labSync.Goroutine()}
	if method, ok := g.raft.Type().MethodByName(name); !ok || method.Type.NumIn() != len(arguments)+1 {
		return nil
	}
	g.guard.Lock()
	g.serviceCalls = append(g.serviceCalls, waiting)
	g.guard.Unlock()
	var values []reflect.Value
	for _, argument := range arguments {
		values = append(values, reflect.ValueOf(argument))
	}
	for _, result := range s.call(name, values...) {
		results = append(results, result.Interface())
	}
	g.guard.Lock()
	defer g.guard.Unlock()
	g.serviceCalls = slices.DeleteFunc(g.serviceCalls, func(one *serviceCall) bool { return one == waiting })
	return results
}

// tell reports what the service has seen. Only a service with habits reports more than its entries.
func (s *server) tell(kind string, body facts) {
	s.group.guard.Lock()
	_, hasHabits := s.group.habits[s.number]
	s.group.guard.Unlock()
	if hasHabits || kind == "entry" {
		s.emit(output{Service: kind, Body: body}, nil)
	}
}
