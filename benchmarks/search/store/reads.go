package main

import (
	"crypto/rand"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
)

const readIndexRetry = 500 * time.Millisecond

// reads are linearizable by ReadIndex (section 6.4 of Ongaro's thesis).
type reads struct {
	queued  []*request
	batches []*readBatch
}

// readBatch holds the reads that began before one question for the leader's commit index.
type readBatch struct {
	requests []*request
	// No question is asked twice, so a late answer cannot be taken for that of a later one.
	question string
	askedAt  time.Time
	// Once the leader has answered, the state must reach this index and this term.
	isAnswered  bool
	index, term uint64
}

func (n *node) askReadIndex() {
	if len(n.reads.queued) == 0 || n.leader == raft.None {
		return
	}
	batch := &readBatch{requests: n.reads.queued, question: rand.Text(), askedAt: time.Now()}
	n.reads.queued, n.reads.batches = nil, append(n.reads.batches, batch)
	n.raft.ReadIndex([]byte(batch.question))
}

func (n *node) answerReads(answers []raft.ReadState) {
	n.reads.batches = slices.DeleteFunc(n.reads.batches, func(batch *readBatch) bool {
		for _, answer := range answers {
			if string(answer.RequestCtx) == batch.question {
				// The term matters with a single voter, which answers before it has committed an entry of its own.
				batch.isAnswered, batch.index, batch.term = true, answer.Index, n.raft.BasicStatus().Term
			}
		}
		if !batch.isAnswered || n.state.index < batch.index || n.state.term < batch.term {
			return false
		}
		for _, r := range batch.requests {
			r.answer <- response{Result: n.read(r)}
		}
		return true
	})
}

func (n *node) read(r *request) any {
	if r.Operation == "voters" {
		return append([]uint64{}, n.state.roles.Voters...)
	}
	if value, found := n.state.entries[r.Key]; found {
		return value
	}
	return nil
}

// repeatReads asks a new leader what the last one has not answered.
func (n *node) repeatReads() { n.requeueReads(0) }

func (n *node) requeueReads(olderThan time.Duration) {
	n.reads.batches = slices.DeleteFunc(n.reads.batches, func(batch *readBatch) bool {
		isLost := !batch.isAnswered && time.Since(batch.askedAt) >= olderThan
		if isLost {
			n.reads.queued = append(n.reads.queued, batch.requests...)
		}
		return isLost
	})
}

func (n *node) expireReads() {
	n.requeueReads(readIndexRetry)
	n.reads.queued = slices.DeleteFunc(n.reads.queued, (*request).expire)
	n.reads.batches = slices.DeleteFunc(n.reads.batches, func(batch *readBatch) bool {
		batch.requests = slices.DeleteFunc(batch.requests, (*request).expire)
		return len(batch.requests) == 0
	})
}
