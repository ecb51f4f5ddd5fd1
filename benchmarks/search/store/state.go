package main

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
)

// command is a write in the log. Its id lets the node that proposed it answer the client.
type command struct {
	id                              uint64
	operation, key, value, expected string
}

func (c command) encode() []byte {
	data := binary.AppendUvarint(nil, c.id)
	for _, text := range []string{c.operation, c.key, c.value, c.expected} {
		data = appendText(data, text)
	}
	return data
}

func decodeCommand(data fields) command {
	return command{data.number(), data.text(), data.text(), data.text(), data.text()}
}

// state is the replicated state machine, with the index and the term of the last entry that it has applied.
type state struct {
	index, term uint64
	entries     map[string]string
	roles       pb.ConfState
	// The peer address of each member. A removed member keeps an empty one, so that its id is never used again.
	addresses map[uint64]string
}

func newState() *state {
	return &state{entries: map[string]string{}, addresses: map[uint64]string{}}
}

// firstSnapshot is the same at each founding member, and empty without any.
func firstSnapshot(founders map[uint64]string) pb.Snapshot {
	if len(founders) == 0 {
		return pb.Snapshot{}
	}
	roles := pb.ConfState{Voters: slices.Sorted(maps.Keys(founders))}
	return (&state{index: 1, term: 1, roles: roles, addresses: founders}).snapshot()
}

// apply returns false if a comparison has failed.
func (s *state) apply(c command) bool {
	switch c.operation {
	case "delete":
		delete(s.entries, c.key)
		return true
	case "compare-and-set":
		if value, found := s.entries[c.key]; !found || value != c.expected {
			return false
		}
	}
	s.entries[c.key] = c.value
	return true
}

func (s *state) snapshot() pb.Snapshot {
	data := binary.AppendUvarint(nil, uint64(len(s.addresses)))
	for id, address := range s.addresses {
		data = appendText(binary.AppendUvarint(data, id), address)
	}
	for key, value := range s.entries {
		data = appendText(appendText(data, key), value)
	}
	return pb.Snapshot{Data: data, Metadata: pb.SnapshotMetadata{Index: s.index, Term: s.term, ConfState: s.roles}}
}

func (s *state) restore(snapshot pb.Snapshot, planted bug) {
	s.index, s.term, s.roles = snapshot.Metadata.Index, snapshot.Metadata.Term, snapshot.Metadata.ConfState
	clear(s.addresses)
	if planted != snapshotIsMerged {
		clear(s.entries)
	}
	data := fields(snapshot.Data)
	for range data.number() {
		id := data.number()
		s.addresses[id] = data.text()
	}
	for len(data) > 0 {
		key := data.text()
		s.entries[key] = data.text()
	}
}

// hash does not depend on the order of the entries.
func (s *state) hash() string {
	var sum uint64
	var buffer []byte
	for key, value := range s.entries {
		buffer = appendText(appendText(buffer[:0], key), value)
		digest := sha256.Sum256(buffer)
		sum += binary.BigEndian.Uint64(digest[:])
	}
	return fmt.Sprintf("%d entries, %016x", len(s.entries), sum)
}
