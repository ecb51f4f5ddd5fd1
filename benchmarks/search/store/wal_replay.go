package main

import (
	"fmt"
	"log"
	"os"
	"path/filepath"

	pb "go.etcd.io/raft/v3/raftpb"
)

// replayed is what the records of the log add up to.
type replayed struct {
	// The entries follow this index.
	base    uint64
	entries []pb.Entry
	commit  uint64
	started bool
}

func (r *replayed) lastIndex() uint64 { return r.base + uint64(len(r.entries)) }

func (r *replayed) add(kind byte, entry pb.Entry) error {
	switch {
	case kind == commitRecord:
		r.commit = entry.Index
		return nil
	case kind == resetRecord:
		r.base, r.entries = entry.Index, nil
	case !r.started || entry.Index <= r.base:
		r.base, r.entries = entry.Index-1, []pb.Entry{entry}
	case entry.Index > r.lastIndex()+1:
		return fmt.Errorf("entry %d follows entry %d", entry.Index, r.lastIndex())
	default:
		r.entries = append(r.entries[:entry.Index-r.base-1], entry)
	}
	r.started = true
	return nil
}

// openWAL replays the segments, and cuts off a torn end of the last one.
func openWAL(directory string, planted bug) (*wal, replayed) {
	w := &wal{directory: directory, bug: planted}
	var result replayed
	paths := listFiles(directory, segmentSuffix)
	for i, path := range paths {
		data, err := os.ReadFile(path)
		must(err, "read a segment")
		var s segment
		_, err = fmt.Sscanf(filepath.Base(path), "%d", &s.sequence)
		must(err, "read the name of "+path)
		intact, err := w.replaySegment(data, &s, &result)
		must(err, "replay "+path)
		w.segments = append(w.segments, s)
		if i == len(paths)-1 {
			w.continueSegment(path, data, intact)
		} else if intact < len(data) {
			log.Fatalf("FATAL: %s is damaged at byte %d", path, intact)
		}
	}
	w.lastIndex = result.lastIndex()
	return w, result
}

// replaySegment returns how many bytes at the start of the segment are intact.
func (w *wal) replaySegment(data []byte, s *segment, result *replayed) (int, error) {
	if len(data) < len(segmentMagic) && w.bug != emptySegmentIsFatal {
		return 0, nil
	}
	if len(data) < len(segmentMagic) || string(data[:len(segmentMagic)]) != segmentMagic {
		return 0, fmt.Errorf("it does not begin with %q", segmentMagic)
	}
	body, rest := cutRecord(data[len(segmentMagic):])
	for ; body != nil; body, rest = cutRecord(rest) {
		var entry pb.Entry
		if err := entry.Unmarshal(body[1:]); err != nil {
			return 0, err
		}
		if err := result.add(body[0], entry); err != nil {
			return 0, err
		}
		s.indexMax = max(s.indexMax, entry.Index)
	}
	return len(data) - len(rest), nil
}

func (w *wal) continueSegment(path string, data []byte, intact int) {
	if intact < len(data) {
		log.Printf("WARN: dropping a torn end of %d bytes from %s", len(data)-intact, filepath.Base(path))
	}
	if w.bug == recoveryRewritesInPlace {
		must(os.Truncate(path, 0), "truncate a segment")
		must(os.WriteFile(path, data[:intact], 0o600), "write a segment")
	} else {
		must(os.Truncate(path, int64(intact)), "truncate a segment")
	}
	w.openLastSegment(intact)
	// The last process may have died before its sync, and this one is about to vouch for what it has read.
	w.sync()
}
