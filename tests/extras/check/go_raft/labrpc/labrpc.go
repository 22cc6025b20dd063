// Package labrpc has the client's side of a lab's network, with the names that the driver uses.
package labrpc

import (
	"bytes"

	"6.5840/labgob"
)

type replyMsg struct {
	reply []byte
	ok    bool
}

type reqMsg struct {
	replyCh chan replyMsg
	svcMeth string
	args    []byte
}

type ClientEnd struct {
	ch      chan reqMsg
	done    chan struct{}
	endname interface{}
}

// Call returns whether a reply has arrived.
func (end *ClientEnd) Call(method string, args, reply interface{}) bool {
	var encoded bytes.Buffer
	must(labgob.NewEncoder(&encoded).Encode(args))
	results := make(chan replyMsg)
	end.ch <- reqMsg{results, method, encoded.Bytes()}
	result := <-results
	if result.ok {
		must(labgob.NewDecoder(bytes.NewReader(result.reply)).Decode(reply))
	}
	return result.ok
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
