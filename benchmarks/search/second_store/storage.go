package main

import (
	"log"
	"os"
	"slices"
)

const (
	entriesPerCheckpoint = 400
	// So many entries before the checkpoint are kept for backups that lag.
	entriesKept = 200
)

// An entry is known by its index and the view in which it was made. Logs that share an entry share all before it.
type entry struct {
	Index, View int
	Request     request
}

func (e entry) size() int { return len(e.Request.Key) + len(e.Request.Value) + len(e.Request.Expected) }

// A checkpoint is the data after the entry with this index and view.
type checkpoint struct {
	Index, View int
	Data        map[string]string
}

type views struct {
	// The node takes no entries from the primary of a view below Promised.
	Promised int
	// The last view of which the node has got the whole initial log.
	Accepted int
}

// storage is all that survives a crash. Each method returns when its change is durable.
type storage struct {
	views
	// The log is never empty: its first entry is at or before the checkpoint, and is only compared.
	entries []entry
	journal *os.File
	data    map[string]string
	// Only committed entries are applied.
	applied int
	// The index and the size of the last checkpoint, and the bytes that were applied since.
	savedIndex, savedBytes, newBytes int
}

func (s *storage) recover() {
	// A kill may have left a rename that is not durable.
	syncDirectory()
	if saved := load[views]("view"); saved != nil {
		s.views = saved[0]
	}
	var start checkpoint
	if saved := load[checkpoint]("checkpoint"); saved != nil {
		start = saved[0]
	}
	if s.entries = load[entry]("journal"); s.entries == nil {
		s.entries = []entry{{}}
	}
	if s.first() > start.Index {
		log.Fatalf("FATAL: the journal begins at %d, after the checkpoint at %d", s.first(), start.Index)
	}
	s.startFrom(start)
	for *bug == wholeJournalIsApplied && s.applied < s.last() {
		s.applyNext()
	}
	log.Printf("INFO: recovered view %d, checkpoint %d and entries up to %d", s.Accepted, start.Index, s.last())
}

func (s *storage) first() int         { return s.entries[0].Index }
func (s *storage) last() int          { return s.first() + len(s.entries) - 1 }
func (s *storage) at(index int) entry { return s.entries[index-s.first()] }

func (s *storage) has(index, view int) bool {
	return index >= s.first() && index <= s.last() && s.at(index).View == view
}

func (s *storage) saveViews(next views) {
	s.views = next
	if *bug == viewIsWrittenInPlace {
		create("view", encode(next)).Close()
		syncDirectory()
		return
	}
	replace("view", encode(next)).Close()
}

func (s *storage) append(entries []entry, isPrimary bool) {
	_, err := s.journal.Write(encode(entries...))
	must(err, "write the journal")
	if isPrimary || *bug != backupDoesNotSync {
		must(s.journal.Sync(), "sync the journal")
	}
	s.entries = append(s.entries, entries...)
}

func (s *storage) rewrite(entries []entry) {
	s.journal.Close()
	s.entries = slices.Clone(entries)
	s.journal = replace("journal", encode(entries...))
}

func (s *storage) dropAfter(index int) {
	if index < s.last() {
		log.Printf("INFO: dropping the entries %d to %d", index+1, s.last())
		s.rewrite(s.entries[:index+1-s.first()])
	}
}

// startFrom takes the data of a durable checkpoint, and keeps the log only if that leads through it.
func (s *storage) startFrom(start checkpoint) {
	if s.data = start.Data; s.data == nil {
		s.data = map[string]string{}
	}
	s.applied, s.savedIndex = start.Index, start.Index
	if !s.has(start.Index, start.View) {
		s.entries = []entry{{Index: start.Index, View: start.View}}
	}
	s.rewrite(s.entries)
}

func (s *storage) save(state checkpoint) {
	content := encode(state)
	replace("checkpoint", content).Close()
	s.savedIndex, s.savedBytes, s.newBytes = state.Index, len(content), 0
	log.Printf("INFO: saved the checkpoint at %d", state.Index)
}

// compact saves large data less often, so that its share of the work stays the same.
func (s *storage) compact() {
	if s.applied-s.savedIndex >= entriesPerCheckpoint && s.newBytes >= s.savedBytes/8 {
		s.save(checkpoint{s.applied, s.at(s.applied).View, s.data})
		s.rewrite(s.entries[s.applied-entriesKept-s.first():])
	}
}

// applyNext returns false for a comparison that fails.
func (s *storage) applyNext() bool {
	s.applied++
	s.newBytes += s.at(s.applied).size()
	r := s.at(s.applied).Request
	value, exists := s.data[r.Key]
	switch {
	case r.Operation == "compare-and-set" && (!exists || value != r.Expected):
		return false
	case r.Operation == "delete":
		delete(s.data, r.Key)
	default:
		s.data[r.Key] = r.Value
	}
	return true
}
