//go:build go1.25

// Package driver runs copies of a lab's server for "raftviz check".
//
// Each line of the standard input is a JSON list of commands, and gets one report on the standard output.
// An empty line asks for the stacks of all goroutines, which works even if the lab hangs.
package driver

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	reportPrefix = "\n@raftviz "
	mostBytes    = 1 << 30
	stackBytes   = 1 << 18
)

type command struct {
	Do       string
	Server   int
	Sender   int
	Type     string
	Body     any
	ID       int
	Value    int
	Values   []int
	Duration time.Duration
	Habits   habits
}

type output struct {
	Sender   int    `json:"sender"`
	Receiver int    `json:"receiver"`
	Type     string `json:"type,omitempty"`
	Body     any    `json:"body"`
	ID       int    `json:"id,omitempty"`
	ReplyTo  int    `json:"reply_to,omitempty"`
	Service  string `json:"service,omitempty"`
}

var (
	reports   = os.Stdout
	reporting sync.Mutex
	// progress grows while the driver works, so that a slow lab differs from a lab that hangs.
	progress atomic.Int64
)

// This runs before the lab's package is initialized, because that package imports the driver.
func init() {
	os.Stdout = os.Stderr
	log.SetOutput(logWriter{})
	debug.SetMaxStack(64 << 20)
}

// logWriter finds the line that calls log.Fatal, which prints no stack.
type logWriter struct{}

func (logWriter) Write(text []byte) (int, error) {
	count, err := os.Stderr.Write(text)
	var callers [4]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])])
	for more := true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); strings.HasPrefix(frame.Function, "log.Fatal") {
			report(map[string]any{"trouble": "fatal", "text": string(text), "stacks": stacks(false)})
		}
	}
	return count, err
}

func report(fields map[string]any) {
	line, err := json.Marshal(fields)
	if err != nil {
		panic(err)
	}
	reporting.Lock()
	defer reporting.Unlock()
	fmt.Fprintf(reports, "%s%s\n", reportPrefix, line)
}

func stacks(all bool) string {
	buffer := make([]byte, stackBytes)
	return string(buffer[:runtime.Stack(buffer, all)])
}

// fail reports why the lab cannot continue, and ends the process.
func fail(trouble, format string, values ...any) {
	failWith(facts{"trouble": trouble, "text": fmt.Sprintf(format, values...)})
}

func failWith(fields facts) {
	fields["stacks"] = stacks(true)
	report(fields)
	os.Exit(1)
}

// readCommands runs outside virtual time. It ends the process when raftviz has ended.
func readCommands(batches chan<- []command) {
	input := bufio.NewReader(os.Stdin)
	for {
		line, err := input.ReadBytes('\n')
		if err != nil {
			os.Exit(0)
		}
		if len(line) == 1 {
			report(map[string]any{"progress": progress.Load(), "stacks": stacks(true)})
			continue
		}
		var batch []command
		decoder := json.NewDecoder(bytes.NewReader(line))
		decoder.UseNumber()
		if err := decoder.Decode(&batch); err != nil {
			panic(err)
		}
		batches <- batch
	}
}

func limitMemory() {
	sample := []metrics.Sample{{Name: "/memory/classes/total:bytes"}}
	for range time.Tick(50 * time.Millisecond) {
		if metrics.Read(sample); sample[0].Value.Uint64() > mostBytes {
			fail("flood", "needs more than %d MB of memory", mostBytes>>20)
		}
	}
}
