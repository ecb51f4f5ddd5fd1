package main

import (
	"log"
	"time"
)

// A prepare has the primary's entries after the one with the index After and the view AfterView.
type prepare struct {
	View, Start, Committed int
	After, AfterView       int
	Entries                []entry
	Checkpoint             *checkpoint
}

// follow answers with the index after which the primary is to go on. A message may come late, or twice.
func (n *node) follow(p prepare) reply {
	n.Lock()
	defer n.Unlock()
	if p.View < n.Promised {
		return reply{Promised: n.Promised}
	}
	if n.reign != nil {
		n.stepDown("a later one has begun")
	}
	if p.View > n.Promised {
		n.saveViews(views{p.View, n.Accepted})
	}
	index, ok := n.store(p)
	n.primary, n.heardAt = p.View%len(n.peers), time.Now()
	n.postponeElection()
	n.changed.Broadcast()
	return reply{Promised: n.Promised, Accepted: n.Accepted, OK: ok, Index: index}
}

// store need not compare the entries that are applied: they are committed, so the primary has the same.
func (n *node) store(p prepare) (index int, ok bool) {
	if p.Checkpoint != nil && p.After > n.applied {
		log.Printf("INFO: installing the primary's checkpoint at %d", p.After)
		n.save(*p.Checkpoint)
		n.startFrom(*p.Checkpoint)
	}
	if p.After > n.last() {
		return n.last(), false
	}
	if p.After > n.applied && !n.has(p.After, p.AfterView) {
		return n.applied, false
	}
	for place, e := range p.Entries {
		if e.Index > n.applied && !n.has(e.Index, e.View) {
			n.dropAfter(e.Index - 1)
			n.append(p.Entries[place:], false)
			break
		}
	}
	end := p.After + len(p.Entries)
	if n.Accepted < p.View && end >= p.Start {
		n.dropAfter(max(end, n.applied))
		n.saveViews(views{p.View, p.View})
		log.Printf("INFO: backup of view %d", p.View)
	}
	for n.applied < min(p.Committed, end) {
		n.applyNext()
	}
	n.compact()
	return end, true
}
