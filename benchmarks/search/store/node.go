package main

import (
	"log"
	"os"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const (
	// An election begins after 0.5 to 1 s without a heartbeat.
	tickInterval   = 50 * time.Millisecond
	electionTicks  = 10
	heartbeatTicks = 2
	// A snapshot is due after so many entries, if they have at least a quarter of the size of the last one.
	snapshotEntries = 300
	// So many entries before a snapshot stay in memory, for followers that were away briefly.
	trailingEntries = 100
)

// node is one member. Only the goroutine of `run` touches it.
type node struct {
	id        uint64
	bug       bug
	raft      *raft.RawNode
	storage   *raft.MemoryStorage
	disk      *disk
	state     *state
	transport *transport
	requests  chan *request
	writes    writes
	reads     reads

	leader        uint64
	heard         map[uint64]time.Time
	commitAtStart uint64
	// The last snapshot, and the size of the entries since.
	snapshotIndex             uint64
	snapshotBytes, bytesSince int
}

// currentStorage gives a follower that needs a snapshot the current state, which also has the newest members.
type currentStorage struct {
	*raft.MemoryStorage
	state *state
}

func (s currentStorage) Snapshot() (pb.Snapshot, error) { return s.state.snapshot(), nil }

func newNode(c config) *node {
	log.Printf("INFO: starting member %x", c.id)
	n := &node{
		id:        c.id,
		bug:       c.bug,
		state:     newState(),
		transport: newTransport(c.id, c.peerAddress),
		requests:  make(chan *request, 256),
		writes:    writes{byID: map[uint64]*request{}, byIndex: map[uint64]*request{}},
		heard:     map[uint64]time.Time{},
	}
	n.disk, n.storage = openDisk(c.directory, firstSnapshot(c.founders), c.bug)
	if snapshot, _ := n.storage.Snapshot(); !raft.IsEmptySnap(snapshot) {
		n.restore(snapshot)
	}
	readOnly := raft.ReadOnlySafe
	if c.bug == leaseCountsTicks {
		readOnly = raft.ReadOnlyLeaseBased
	}
	var err error
	n.raft, err = raft.NewRawNode(&raft.Config{
		ID:                c.id,
		ElectionTick:      electionTicks,
		HeartbeatTick:     heartbeatTicks,
		Storage:           currentStorage{n.storage, n.state},
		Applied:           n.state.index,
		MaxSizePerMsg:     1 << 20,
		MaxInflightMsgs:   64,
		CheckQuorum:       true,
		PreVote:           true,
		ReadOnlyOption:    readOnly,
		StepDownOnRemoval: true,
	})
	must(err, "start Raft")
	n.commitAtStart = n.raft.BasicStatus().Commit
	return n
}

func (n *node) run(stop <-chan os.Signal) {
	ticker := time.NewTicker(tickInterval)
	for {
		n.advance()
		select {
		case <-stop:
			n.disk.wal.sync()
			log.Printf("INFO: stopped at index %d", n.state.index)
			return
		case <-ticker.C:
			n.raft.Tick()
			n.expireWrites()
			n.expireReads()
		case message := <-n.transport.incoming:
			n.receive(message)
		case r := <-n.requests:
			n.handle(r)
		case report := <-n.transport.reports:
			n.report(report)
		}
		// All that has arrived meanwhile shares one sync.
		for range len(n.transport.incoming) {
			n.receive(<-n.transport.incoming)
		}
		for range len(n.requests) {
			n.handle(<-n.requests)
		}
	}
}

func (n *node) receive(message pb.Message) {
	n.heard[message.From] = time.Now()
	n.step(message)
}

// step drops what Raft refuses, such as the answer of a removed member, as the network might have.
func (n *node) step(message pb.Message) {
	if !n.handsOverFirst(message) {
		_ = n.raft.Step(message)
	}
}

func (n *node) report(d delivery) {
	if d.failed {
		n.raft.ReportUnreachable(d.to)
	}
	if !d.isSnapshot || n.bug == lostSnapshotIsNotRepeated {
		return
	}
	// After either report the leader probes the follower, and sends another snapshot if that one has not arrived.
	if d.failed {
		n.raft.ReportSnapshot(d.to, raft.SnapshotFailure)
	} else {
		n.raft.ReportSnapshot(d.to, raft.SnapshotFinish)
	}
}

// advance does all that Raft has ready: it persists, then sends, then applies.
func (n *node) advance() {
	for {
		n.proposeWrites()
		n.askReadIndex()
		if !n.raft.HasReady() {
			return
		}
		ready := n.raft.Ready()
		n.disk.save(ready)
		if !raft.IsEmptySnap(ready.Snapshot) {
			must(n.storage.ApplySnapshot(pb.Snapshot{Metadata: ready.Snapshot.Metadata}), "install a snapshot")
			n.restore(ready.Snapshot)
			log.Printf("INFO: installed the leader's snapshot at index %d", n.state.index)
		}
		must(n.storage.Append(ready.Entries), "append entries")
		n.noteIndexes(ready.Entries)
		undelivered := n.transport.send(ready.Messages, n.state.addresses)
		for _, entry := range ready.CommittedEntries {
			n.apply(entry)
		}
		n.answerReads(ready.ReadStates)
		n.raft.Advance(ready)
		for _, report := range undelivered {
			n.report(report)
		}
		if ready.SoftState != nil && ready.Lead != n.leader {
			n.leader = ready.Lead
			n.repeatReads()
			n.repeatWrites()
		}
		n.compactIfDue()
	}
}

func (n *node) restore(snapshot pb.Snapshot) {
	n.state.restore(snapshot, n.bug)
	n.snapshotIndex, n.snapshotBytes, n.bytesSince = n.state.index, len(snapshot.Data), 0
}

func (n *node) apply(entry pb.Entry) {
	n.state.index, n.state.term = entry.Index, entry.Term
	n.bytesSince += entry.Size()
	var id uint64
	succeeded := true
	if entry.Type == pb.EntryConfChange {
		id, succeeded = n.applyChange(entry)
	} else if len(entry.Data) > 0 {
		c := decodeCommand(entry.Data)
		id, succeeded = c.id, n.state.apply(c)
	}
	n.answerWrite(id, entry.Index, succeeded)
}

func (n *node) compactIfDue() {
	if n.state.index < n.snapshotIndex+snapshotEntries || n.bytesSince < n.snapshotBytes/4 {
		return
	}
	log.Printf("INFO: taking a snapshot at index %d", n.state.index)
	snapshot := n.state.snapshot()
	n.disk.compact(snapshot)
	n.snapshotIndex, n.snapshotBytes, n.bytesSince = n.state.index, len(snapshot.Data), 0

	// A follower that is slow but in touch keeps the entries that it needs.
	upTo := n.state.index - trailingEntries
	for id, progress := range n.raft.Status().Progress {
		if time.Since(n.heard[id]) < electionTicks*tickInterval {
			upTo = min(upTo, progress.Match)
		}
	}
	if first, _ := n.storage.FirstIndex(); upTo >= first {
		must(n.storage.Compact(upTo), "compact the log")
		log.Printf("INFO: compacted the log up to index %d", upTo)
	}
}
