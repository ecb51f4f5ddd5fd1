package main

import (
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const snapshotSuffix = ".snap"

// disk keeps a node's durable state: the file `vote`, the newest snapshot in `snap/`, and the log in `wal/`.
type disk struct {
	directory string
	bug       bug
	wal       *wal
	// The term and the vote that Raft has last reported, and those in the file.
	vote, storedVote pb.HardState
}

// openDisk recovers the state. A founding member without a snapshot begins with `first`.
func openDisk(directory string, first pb.Snapshot, planted bug) (*disk, *raft.MemoryStorage) {
	d := &disk{directory: directory, bug: planted}
	for _, name := range []string{"snap", "wal", "."} {
		path := filepath.Join(directory, name)
		must(os.MkdirAll(path, 0o700), "create a directory")
		for _, leftover := range listFiles(path, temporarySuffix) {
			log.Printf("INFO: deleting the unfinished file %s", filepath.Base(leftover))
			must(os.Remove(leftover), "delete an unfinished file")
		}
		// The last process may have died between a rename and its sync.
		must(syncPath(path), "sync a directory")
	}
	var snapshot pb.Snapshot
	if paths := listFiles(filepath.Join(directory, "snap"), snapshotSuffix); len(paths) > 0 {
		must(readRecordFile(paths[len(paths)-1], &snapshot), "load the snapshot")
		log.Printf("INFO: loaded the snapshot at index %d", snapshot.Metadata.Index)
	} else if !raft.IsEmptySnap(first) {
		log.Printf("INFO: founding a cluster of %d members", len(first.Metadata.ConfState.Voters))
		snapshot = first
		must(d.saveSnapshot(snapshot), "save the first snapshot")
	}
	if err := readRecordFile(filepath.Join(directory, "vote"), &d.storedVote); !errors.Is(err, fs.ErrNotExist) {
		must(err, "load the vote")
	}
	d.vote = d.storedVote
	return d, d.recoverLog(snapshot)
}

func (d *disk) recoverLog(snapshot pb.Snapshot) *raft.MemoryStorage {
	var found replayed
	d.wal, found = openWAL(filepath.Join(d.directory, "wal"), d.bug)
	at := snapshot.Metadata
	var entries []pb.Entry
	switch {
	case found.base > at.Index:
		log.Fatalf("FATAL: the log begins after index %d, but the snapshot ends at %d", found.base, at.Index)
	case found.base == at.Index,
		found.lastIndex() >= at.Index && found.entries[at.Index-found.base-1].Term == at.Term:
		entries = found.entries[at.Index-found.base:]
	default:
		log.Printf("INFO: the log begins anew after the snapshot at index %d", at.Index)
		d.wal.reset(at)
	}
	state := d.vote
	if state.Term < at.Term {
		state = pb.HardState{Term: at.Term}
	}
	state.Commit = max(found.commit, at.Index)
	log.Printf("INFO: recovered %d entries, term %d, commit %d", len(entries), state.Term, state.Commit)

	storage := raft.NewMemoryStorage()
	if !raft.IsEmptySnap(snapshot) {
		must(storage.ApplySnapshot(snapshot), "restore the snapshot")
	}
	must(storage.Append(entries), "restore the log")
	must(storage.SetHardState(state), "restore the vote")
	return storage
}

func readRecordFile(path string, into interface{ Unmarshal([]byte) error }) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	body, _ := cutRecord(data)
	if body == nil {
		return fmt.Errorf("%s is damaged (%d bytes)", path, len(data))
	}
	return into.Unmarshal(body)
}

// save makes durable what Raft's messages are about to promise: first the vote, then a snapshot, then entries.
func (d *disk) save(ready raft.Ready) {
	if !raft.IsEmptyHardState(ready.HardState) {
		d.vote = pb.HardState{Term: ready.Term, Vote: ready.Vote}
	}
	hasSnapshot := !raft.IsEmptySnap(ready.Snapshot)
	if d.vote != d.storedVote && (d.bug != voteWaitsForEntries || len(ready.Entries) > 0 || hasSnapshot) {
		content := appendRecord(nil, encode(&d.vote))
		must(replaceFile(filepath.Join(d.directory, "vote"), content, true, true), "save the vote")
		d.storedVote = d.vote
	}
	if hasSnapshot {
		d.install(ready.Snapshot)
	}
	d.wal.append(ready.Entries, ready.Commit)
	// A node that forgot that a change of members is committed could wait for a member that is gone.
	if len(ready.Entries) > 0 || changesMembers(ready.CommittedEntries) {
		d.wal.sync()
	}
}

// install replaces the log by a snapshot of the leader.
func (d *disk) install(snapshot pb.Snapshot) {
	if d.bug == logResetBeforeSnapshot {
		d.wal.reset(snapshot.Metadata)
	}
	must(d.saveSnapshot(snapshot), "save the leader's snapshot")
	if d.bug != logResetBeforeSnapshot {
		d.wal.reset(snapshot.Metadata)
	}
}

// compact saves a snapshot of the node's own state, and deletes the segments that it covers.
func (d *disk) compact(snapshot pb.Snapshot) {
	if d.bug == logDeletedBeforeSnapshot {
		d.wal.release(snapshot.Metadata.Index)
	}
	err := d.saveSnapshot(snapshot)
	if err != nil && d.bug == snapshotErrorIsIgnored {
		log.Printf("WARN: cannot save a snapshot: %v", err)
	} else {
		must(err, "save a snapshot")
	}
	d.wal.release(snapshot.Metadata.Index)
}

// saveSnapshot writes the snapshot, and then deletes the older ones.
func (d *disk) saveSnapshot(snapshot pb.Snapshot) error {
	directory := filepath.Join(d.directory, "snap")
	path := filepath.Join(directory, fmt.Sprintf("%012d%s", snapshot.Metadata.Index, snapshotSuffix))
	content := appendRecord(nil, encode(&snapshot))
	if err := replaceFile(path, content, d.bug != snapshotIsNotSynced, d.bug != directoryIsNotSynced); err != nil {
		return err
	}
	log.Printf("INFO: saved a snapshot at index %d (%d bytes)", snapshot.Metadata.Index, len(content))
	for _, older := range listFiles(directory, snapshotSuffix) {
		if older < path {
			must(os.Remove(older), "delete a snapshot")
		}
	}
	return nil
}
