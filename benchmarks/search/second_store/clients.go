package main

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"encoding/json"
	"maps"
	"net"
	"time"
)

type request struct{ Operation, Key, Value, Expected string }

type response struct {
	Result any    `json:"result"`
	Error  string `json:"error,omitempty"`
}

type proposal struct {
	request
	done chan response
}

var notPrimary = response{Error: "this node is not the primary"}

// serveClient answers each line of JSON with one.
func (n *node) serveClient(connection net.Conn) {
	defer connection.Close()
	var toPrimary link
	defer toPrimary.close()
	encoder, decoder := json.NewEncoder(connection), json.NewDecoder(connection)
	for {
		var r request
		if decoder.Decode(&r) != nil {
			return
		}
		var answer response
		switch r.Operation {
		case "get", "put", "delete", "compare-and-set":
			answer = n.route(r, &toPrimary)
		default:
			answer = n.inspect(r.Operation)
		}
		if encoder.Encode(answer) != nil {
			return
		}
	}
}

// inspect answers from the node's own copy.
func (n *node) inspect(operation string) response {
	n.Lock()
	defer n.Unlock()
	switch operation {
	case "role":
		if n.reign != nil {
			return response{Result: "leader"}
		}
		return response{Result: "follower"}
	case "dump":
		return response{Result: maps.Clone(n.data)}
	case "hash":
		var hash [sha256.Size]byte
		for key, value := range n.data {
			sum := sha256.Sum256([]byte(key + "\x00" + value))
			subtle.XORBytes(hash[:], hash[:], sum[:])
		}
		return response{Result: map[string]any{"appliedIndex": n.applied, "hash": hex.EncodeToString(hash[:])}}
	}
	return response{Error: "unknown operation " + operation}
}

// route waits a moment for a primary, and hands the request to it.
func (n *node) route(r request, toPrimary *link) response {
	n.Lock()
	for since := time.Now(); n.primary == nobody && time.Since(since) < patience; {
		n.changed.Wait()
	}
	primary := n.primary
	n.Unlock()
	if primary == nobody || primary == n.id {
		return n.execute(r)
	}
	if toPrimary.address != n.peers[primary] {
		toPrimary.close()
		toPrimary.address = n.peers[primary]
	}
	answer, err := toPrimary.call(message{Request: &r}, 3*patience)
	if err != nil {
		return response{Error: "the primary does not answer, and the outcome is unknown"}
	}
	return answer.Response
}

func (n *node) execute(r request) response {
	if r.Operation == "get" {
		return n.read(r.Key)
	}
	done := make(chan response, 1)
	n.proposals <- proposal{r, done}
	return <-done
}

// read waits until the view's initial log is applied, and a majority has confirmed the view since the read began.
func (n *node) read(key string) response {
	n.Lock()
	defer n.Unlock()
	r := n.reign
	if r == nil {
		return notPrimary
	}
	r.round++
	round := r.round
	n.changed.Broadcast()
	confirms := func(b backup) bool { return b.round >= round && (b.hasAccepted || *bug == readsDoNotWaitForView) }
	for n.reign == r && !n.byMajority(confirms) {
		n.changed.Wait()
	}
	if n.reign != r {
		return notPrimary
	}
	if value, exists := n.data[key]; exists {
		return response{Result: value}
	}
	return response{}
}

// appendProposals stores all writes that wait with one sync, before any backup gets them.
func (n *node) appendProposals() {
	for first := range n.proposals {
		n.Lock()
		batch := []proposal{first}
		for len(n.proposals) > 0 {
			batch = append(batch, <-n.proposals)
		}
		var entries []entry
		for place, p := range batch {
			if n.reign == nil {
				p.done <- notPrimary
				continue
			}
			index := n.last() + 1 + place
			entries = append(entries, entry{index, n.reign.view, p.request})
			n.reign.waiting[index] = p
		}
		if entries != nil {
			n.append(entries, true)
			n.changed.Broadcast()
		}
		n.Unlock()
	}
}
