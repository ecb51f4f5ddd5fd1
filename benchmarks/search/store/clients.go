package main

import (
	"encoding/json"
	"maps"
	"net"
	"strings"
	"time"
)

const requestTimeout = 3 * time.Second

// A client sends a line of JSON, and gets one back before it sends the next.
type request struct {
	Operation, Key, Value, Expected string
	Member                          uint64
	Address                         string

	deadline time.Time
	answer   chan response
}

// After an error the outcome of a write is unknown.
type response struct {
	Result any    `json:"result"`
	Error  string `json:"error,omitempty"`
}

// expire answers a request whose time is over, and returns whether it did.
func (r *request) expire() bool {
	if time.Now().Before(r.deadline) {
		return false
	}
	r.answer <- response{Error: "timed out"}
	return true
}

func serveClient(connection net.Conn, requests chan<- *request) {
	defer connection.Close()
	decoder, encoder := json.NewDecoder(connection), json.NewEncoder(connection)
	for {
		r := &request{answer: make(chan response, 1)}
		if decoder.Decode(r) != nil {
			return
		}
		r.deadline = time.Now().Add(requestTimeout)
		requests <- r
		if encoder.Encode(<-r.answer) != nil {
			return
		}
	}
}

func (n *node) handle(r *request) {
	switch r.Operation {
	case "put", "delete", "compare-and-set", "add", "promote", "remove":
		n.writes.queued = append(n.writes.queued, r)
	case "get", "voters":
		n.reads.queued = append(n.reads.queued, r)
	// The others are about this node's own copy.
	case "role":
		role := strings.TrimPrefix(n.raft.BasicStatus().RaftState.String(), "State")
		r.answer <- response{Result: strings.ToLower(role)}
	case "dump":
		r.answer <- response{Result: maps.Clone(n.state.entries)}
	case "hash":
		r.answer <- response{Result: map[string]any{"appliedIndex": n.state.index, "hash": n.state.hash()}}
	default:
		r.answer <- response{Error: "unknown operation " + r.Operation}
	}
}
