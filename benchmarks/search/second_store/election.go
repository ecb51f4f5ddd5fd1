package main

import (
	"log"
	"math/rand/v2"
	"sync"
	"time"
)

const (
	heartbeat = 100 * time.Millisecond
	// A backup stays with a silent primary for so long, and then waits at random for up to as long again.
	patience = 600 * time.Millisecond
	nobody   = -1
)

type node struct {
	sync.Mutex
	storage
	id    int
	peers []string
	// It is signalled at each heartbeat, and at each change that somebody may wait for.
	changed *sync.Cond
	// It is nil unless this node is the primary.
	reign     *reign
	primary   int
	heardAt   time.Time
	electAt   time.Time
	viewMax   int
	proposals chan proposal
}

// A ballot asks for a promise. A poll only asks whether one would be given, so that a node that is cut off disturbs no view.
type ballot struct {
	View, Accepted, Last int
	IsPoll               bool
}

func newNode(id int, peers []string) *node {
	n := &node{id: id, peers: peers, primary: nobody, proposals: make(chan proposal, 256)}
	n.changed = sync.NewCond(n)
	n.recover()
	n.postponeElection()
	return n
}

func (n *node) majority() int { return len(n.peers)/2 + 1 }

func (n *node) postponeElection() { n.electAt = time.Now().Add(patience + rand.N(patience)) }

func (n *node) watch() {
	for {
		time.Sleep(heartbeat/2 + rand.N(heartbeat/2))
		n.Lock()
		if n.reign != nil && !n.byMajority(func(b backup) bool { return time.Since(b.heardAt) < 2*patience }) {
			n.stepDown("no majority answers")
		}
		if n.reign == nil && time.Now().After(n.electAt) {
			n.campaign()
			n.postponeElection()
		}
		n.changed.Broadcast()
		n.Unlock()
	}
}

// campaign tries to begin a view. View v belongs to node v mod the number of nodes, which uses it once.
func (n *node) campaign() {
	n.primary = nobody
	size := len(n.peers)
	view := (max(n.Promised, n.viewMax)/size+1)*size + n.id
	if !n.collect(ballot{view, n.Accepted, n.last(), true}) || n.Promised >= view || n.primary != nobody {
		return
	}
	log.Printf("INFO: asking for promises for view %d", view)
	n.saveViews(views{view, n.Accepted})
	if n.collect(ballot{view, n.Accepted, n.last(), false}) && n.Promised == view {
		n.saveViews(views{view, view})
		n.lead()
	}
}

// collect returns whether a majority agrees. It releases the lock meanwhile.
func (n *node) collect(b ballot) bool {
	replies := make(chan reply, len(n.peers))
	for id, address := range n.peers {
		if id != n.id {
			go func() {
				peer := link{address: address}
				defer peer.close()
				answer, _ := peer.call(message{Ballot: &b}, patience)
				replies <- answer
			}()
		}
	}
	votes := 1
	for open := len(n.peers) - 1; open > 0 && votes < n.majority(); open-- {
		n.Unlock()
		answer := <-replies
		n.Lock()
		n.viewMax = max(n.viewMax, answer.Promised)
		if answer.OK {
			votes++
		}
	}
	return votes >= n.majority()
}

// vote agrees only to a log that is as recent as its own. So the winner has every committed entry.
func (n *node) vote(b ballot) reply {
	n.Lock()
	defer n.Unlock()
	isRecent := b.Accepted > n.Accepted || b.Accepted == n.Accepted && b.Last >= n.last()
	if *bug == longestLogWins {
		isRecent = b.Last >= n.last()
	}
	if !isRecent || b.View <= n.Promised || n.reign != nil || time.Since(n.heardAt) < patience {
		return reply{Promised: n.Promised}
	}
	if !b.IsPoll {
		log.Printf("INFO: promising view %d", b.View)
		n.saveViews(views{b.View, n.Accepted})
		n.primary = nobody
	}
	n.postponeElection()
	return reply{Promised: n.Promised, OK: true}
}
