package main

import (
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	pb "go.etcd.io/raft/v3/raftpb"
)

const (
	segmentBytes  = 16 << 10
	segmentSuffix = ".wal"
	segmentMagic  = "STOREWAL"
)

// The kinds of record. Each holds a pb.Entry, of which the last two use only the index and the term.
const (
	// An entry replaces the one with its index, and all after that.
	entryRecord byte = iota + 1
	// The log is committed up to this index.
	commitRecord
	// The log begins anew after the snapshot with this index.
	resetRecord
)

type segment struct {
	sequence uint64
	// The highest index that any of its records names.
	indexMax uint64
}

// wal is the write-ahead log. Records are only appended, and only the last segment can have an unsynced end.
type wal struct {
	directory string
	bug       bug
	segments  []segment
	// The last segment and its size. It is nil until the first write.
	file      *os.File
	size      int
	lastIndex uint64
}

func (w *wal) path(s segment) string {
	return filepath.Join(w.directory, fmt.Sprintf("%08d%s", s.sequence, segmentSuffix))
}

func walRecord(buffer []byte, kind byte, entry pb.Entry) []byte {
	return appendRecord(buffer, append([]byte{kind}, encode(&entry)...))
}

// append writes the entries and then the commit index, unless that is 0. It does not sync.
func (w *wal) append(entries []pb.Entry, commit uint64) {
	var records []byte
	for _, entry := range entries {
		if w.bug == conflictStaysInLog && entry.Index <= w.lastIndex {
			continue
		}
		records = walRecord(records, entryRecord, entry)
		w.lastIndex = entry.Index
	}
	if commit != 0 {
		records = walRecord(records, commitRecord, pb.Entry{Index: commit})
	}
	if len(records) > 0 {
		w.write(records)
	}
}

// reset drops all entries in favour of a snapshot. It needs no sync: recovery does the same if the log does not fit the snapshot.
func (w *wal) reset(snapshot pb.SnapshotMetadata) {
	w.lastIndex = snapshot.Index
	w.write(walRecord(nil, resetRecord, pb.Entry{Index: snapshot.Index, Term: snapshot.Term}))
}

func (w *wal) write(records []byte) {
	if w.file == nil || w.size >= segmentBytes {
		w.startSegment()
	}
	if w.size == 0 {
		records = append([]byte(segmentMagic), records...)
	}
	_, err := w.file.Write(records)
	for err != nil && w.bug == shortWriteIsRepeated {
		log.Printf("WARN: cannot write the log, trying again: %v", err)
		time.Sleep(250 * time.Millisecond)
		_, err = w.file.Write(records)
	}
	must(err, "write the log")
	w.size += len(records)
	last := &w.segments[len(w.segments)-1]
	last.indexMax = max(last.indexMax, w.lastIndex)
}

func (w *wal) sync() {
	if w.file != nil {
		must(w.file.Sync(), "sync the log")
	}
}

func (w *wal) startSegment() {
	next := segment{sequence: 1}
	if w.file != nil {
		w.sync()
		must(w.file.Close(), "close a segment")
		next.sequence = w.segments[len(w.segments)-1].sequence + 1
	}
	w.segments = append(w.segments, next)
	w.openLastSegment(0)
	must(syncPath(w.directory), "sync the log's directory")
	log.Printf("INFO: started segment %d", next.sequence)
}

func (w *wal) openLastSegment(size int) {
	file, err := os.OpenFile(w.path(w.segments[len(w.segments)-1]), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	must(err, "open a segment")
	w.file, w.size = file, size
}

// release deletes the segments before the index, oldest first, so that a crash leaves no hole.
func (w *wal) release(index uint64) {
	for len(w.segments) > 1 && w.segments[0].indexMax < index {
		must(os.Remove(w.path(w.segments[0])), "delete a segment")
		must(syncPath(w.directory), "sync the log's directory")
		log.Printf("INFO: deleted segment %d", w.segments[0].sequence)
		w.segments = w.segments[1:]
	}
}
