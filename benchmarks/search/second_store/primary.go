package main

import (
	"log"
	"maps"
	"time"
)

const (
	batchEntriesMax = 64
	batchBytesMax   = 1 << 20
)

// A reign is the state of the primary in one view.
type reign struct {
	view int
	// The last index of the view's initial log.
	start   int
	backups []backup
	// Each read begins a round, in which a majority confirms the view.
	round   int
	waiting map[int]proposal
}

type backup struct {
	hasAccepted bool
	// It has the log up to stored, and has confirmed the view in round.
	stored, round int
	heardAt       time.Time
}

func (n *node) lead() {
	log.Printf("INFO: primary of view %d, with entries up to %d", n.Accepted, n.last())
	n.primary = n.id
	n.reign = &reign{view: n.Accepted, start: n.last(), backups: make([]backup, len(n.peers)), waiting: map[int]proposal{}}
	for id := range n.peers {
		if id != n.id {
			n.reign.backups[id].heardAt = time.Now()
			go n.replicate(n.reign, id)
		}
	}
}

func (n *node) stepDown(why string) {
	log.Printf("WARN: leaving view %d: %s", n.reign.view, why)
	for _, p := range n.reign.waiting {
		if *bug == unknownOutcomeIsFalse && p.Operation == "compare-and-set" {
			p.done <- response{Result: false}
		} else {
			p.done <- response{Error: "the view has ended, and the outcome is unknown"}
		}
	}
	n.reign, n.primary = nil, nobody
	n.postponeElection()
	n.changed.Broadcast()
}

// byMajority returns whether the primary and the backups for which the test holds are a majority.
func (n *node) byMajority(holds func(backup) bool) bool {
	count := 1
	for id, b := range n.reign.backups {
		if id != n.id && holds(b) {
			count++
		}
	}
	return count >= n.majority()
}

// replicate sends one message at a time to a backup, as long as the reign lasts.
func (n *node) replicate(r *reign, id int) {
	peer := link{address: n.peers[id]}
	defer peer.close()
	n.Lock()
	defer n.Unlock()
	for after := n.last(); n.reign == r; {
		p, size := n.prepareAfter(after, id)
		round, sentAt := r.round, time.Now()
		n.Unlock()
		// A large message has a further second for each megabyte.
		answer, err := peer.call(message{Prepare: &p}, 2*patience+time.Duration(size)*time.Microsecond)
		if err != nil {
			time.Sleep(heartbeat)
		}
		n.Lock()
		switch {
		case n.reign != r && *bug != lateReplyIsUsed:
			return
		case err != nil:
			after = n.last()
		case answer.Promised > r.view:
			n.viewMax = max(n.viewMax, answer.Promised)
			if n.reign == r {
				n.stepDown("a backup has promised a later one")
			}
		default:
			after = min(answer.Index, n.last())
			n.acknowledge(id, round, answer)
			for n.reign == r && answer.OK && after == n.last() && round == r.round && time.Since(sentAt) < heartbeat/2 {
				n.changed.Wait()
			}
		}
	}
}

// prepareAfter returns the entries after an index, or the data if the log no longer has them, and their size in bytes.
func (n *node) prepareAfter(after, id int) (p prepare, size int) {
	p = prepare{View: n.reign.view, Start: n.reign.start, Committed: n.applied}
	if after < n.first() {
		if after = n.applied; *bug == checkpointHasLastIndex {
			after = n.last()
		}
		log.Printf("INFO: sending the checkpoint at %d to node %d", after, id)
		p.Checkpoint = &checkpoint{after, n.at(after).View, maps.Clone(n.data)}
		for key, value := range n.data {
			size += len(key) + len(value)
		}
	}
	p.After, p.AfterView = after, n.at(after).View
	for index := after + 1; index <= min(n.last(), after+batchEntriesMax) && size < batchBytesMax; index++ {
		p.Entries = append(p.Entries, n.at(index))
		size += n.at(index).size()
	}
	return p, size
}

// acknowledge commits what a majority has stored in this view.
func (n *node) acknowledge(id, round int, answer reply) {
	from := &n.reign.backups[id]
	from.heardAt, from.round = time.Now(), round
	if answer.OK && answer.Accepted == n.reign.view && answer.Index >= n.reign.start {
		from.hasAccepted, from.stored = true, answer.Index
	}
	for n.byMajority(func(b backup) bool { return b.stored > n.applied }) {
		result := n.applyNext()
		if p, isWaiting := n.reign.waiting[n.applied]; isWaiting {
			p.done <- response{Result: result}
			delete(n.reign.waiting, n.applied)
		}
	}
	n.compact()
	n.changed.Broadcast()
}
