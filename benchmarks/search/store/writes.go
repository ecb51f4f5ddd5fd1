package main

import (
	"math/rand/v2"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// writes are the requests that go through the log. Each is proposed once: one that gets lost has an unknown outcome.
type writes struct {
	// These wait for a leader.
	queued []*request
	// These are proposed.
	byID    map[uint64]*request
	byIndex map[uint64]*request
}

func (n *node) proposeWrites() {
	if n.leader == raft.None {
		return
	}
	for _, r := range n.writes.queued {
		// A random id cannot be taken for that of an entry from before a restart.
		id := rand.Uint64() | 1
		n.writes.byID[id] = r
		n.propose(id, r)
	}
	n.writes.queued = nil
}

func (n *node) propose(id uint64, r *request) {
	entry := pb.Entry{Data: command{id, r.Operation, r.Key, r.Value, r.Expected}.encode()}
	if kind, isChange := changeOf(r.Operation); isChange {
		change := pb.ConfChange{ID: id, Type: kind, NodeID: r.Member, Context: []byte(r.Address)}
		entry = pb.Entry{Type: pb.EntryConfChange, Data: encode(&change)}
	}
	n.step(pb.Message{Type: pb.MsgProp, From: n.id, Entries: []pb.Entry{entry}})
}

func (n *node) repeatWrites() {
	if n.bug != writesAreRepeated || n.leader == raft.None {
		return
	}
	for id, r := range n.writes.byID {
		n.propose(id, r)
	}
}

func (n *node) noteIndexes(appended []pb.Entry) {
	if n.bug != writesWaitForIndex {
		return
	}
	for _, entry := range appended {
		if entry.Type != pb.EntryNormal || len(entry.Data) == 0 {
			continue
		}
		id := decodeCommand(entry.Data).id
		if r := n.writes.byID[id]; r != nil {
			delete(n.writes.byID, id)
			n.writes.byIndex[entry.Index] = r
		}
	}
}

func (n *node) answerWrite(id, index uint64, succeeded bool) {
	if r := n.writes.byID[id]; r != nil {
		delete(n.writes.byID, id)
		r.answer <- response{Result: succeeded}
	}
	if r := n.writes.byIndex[index]; r != nil {
		delete(n.writes.byIndex, index)
		r.answer <- response{Result: succeeded}
	}
}

func (n *node) expireWrites() {
	n.writes.queued = slices.DeleteFunc(n.writes.queued, (*request).expire)
	for _, proposed := range []map[uint64]*request{n.writes.byID, n.writes.byIndex} {
		for key, r := range proposed {
			if r.expire() {
				delete(proposed, key)
			}
		}
	}
}
