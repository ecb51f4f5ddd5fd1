package main

// This file decides what becomes of each call.

import (
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// A tally keeps at most this many different files.
const tallyMax = 20000

// A point waits for the nth call of a family on a file whose name matches.
type point struct {
	ID   int
	Call string
	// Action is `before` or `after` to stop the node, or `fail`.
	Action  string
	File    *regexp.Regexp
	Nth     int
	outcome outcome
	seen    tally
}

// An outcome is what happened while a point was armed.
type outcome struct {
	// Matched counts the calls that the point means, Outside those on other files than the node's data, and Hidden
	// those whose file the watcher may not read.
	Matched int `json:"matched"`
	Outside int `json:"outside"`
	Hidden  int `json:"hidden"`
	// SinceMs is the time since the last call that matched.
	SinceMs int64   `json:"sinceMs"`
	Calls   []count `json:"calls"`
	// IsStopped says that the node was left stopped at the point.
	IsStopped bool `json:"isStopped"`
	last      time.Time
}

type hit struct {
	Point      int      `json:"point"`
	Pid        int      `json:"pid"`
	Caller     int      `json:"caller"`
	SystemCall string   `json:"systemCall"`
	Files      []string `json:"files"`
}

type count struct {
	Call string `json:"call"`
	File string `json:"file"`
	// IsByChild says that a process other than the node's main one made the calls.
	IsByChild bool `json:"isByChild,omitempty"`
	Count     int  `json:"count"`
}

// The keys of a tally have no Count.
type tally map[count]int

func (t tally) add(key count) {
	if t != nil && (len(t) < tallyMax || t[key] > 0) {
		t[key]++
	}
}

func (t tally) list() []count {
	counts := []count{}
	for key, times := range t {
		key.Count = times
		counts = append(counts, key)
	}
	return counts
}

type watcher struct {
	sync.Mutex
	// folders has the data directory as it was given, and without symbolic links.
	folders []string
	output  *json.Encoder
	points  []*point
	nodes   []*node
	counted tally
	serving sync.WaitGroup
}

func newWatcher(folder string, output *json.Encoder) *watcher {
	w := &watcher{folders: []string{filepath.Clean(folder)}, output: output}
	if real, err := filepath.EvalSymlinks(folder); err == nil {
		w.folders = append(w.folders, real)
	}
	return w
}

func (w *watcher) answer(asked request) {
	w.Lock()
	defer w.Unlock()
	reply := outcome{Calls: []count{}}
	if asked.Arm != nil {
		asked.Arm.seen = tally{}
		w.points = append(w.points, asked.Arm)
	}
	if at := slices.IndexFunc(w.points, func(p *point) bool { return p.ID == asked.Disarm }); at >= 0 {
		p := w.points[at]
		w.points = slices.Delete(w.points, at, at+1)
		reply = p.outcome
		reply.Calls, reply.SinceMs = p.seen.list(), time.Since(reply.last).Milliseconds()
	}
	for _, n := range w.nodes {
		n.isReleased = n.isReleased || n.pid == asked.Release
		if n.stoppedAt != nil && n.isReleased {
			n.resume()
		}
		if n.stoppedAt != nil && n.stoppedAt.ID == asked.Disarm {
			n.stoppedAt, reply.IsStopped = nil, true
		}
	}
	if asked.Count {
		reply.Calls, w.counted = w.counted.list(), tally{}
	}
	w.output.Encode(reply)
}

// finish disarms all points, and lets every call pass until the node has ended.
func (w *watcher) finish() {
	w.Lock()
	w.points, w.counted = nil, nil
	for _, n := range w.nodes {
		n.resume()
	}
	w.Unlock()
	w.serving.Wait()
}

// serve answers the calls of one start of the node, in the background.
func (w *watcher) serve(pid, filter int) {
	n := &node{pid: pid, filter: filter, stopped: map[int]bool{}, children: map[int]bool{}}
	wakeOnSameCore(filter)
	w.Lock()
	defer w.Unlock()
	w.nodes = append(w.nodes, n)
	w.serving.Go(func() {
		for call, ok := receive(filter); ok; call, ok = receive(filter) {
			w.handle(n, call)
		}
		w.Lock()
		defer w.Unlock()
		w.nodes = slices.DeleteFunc(w.nodes, func(other *node) bool { return other == n })
		syscall.Close(filter)
	})
}

func (w *watcher) handle(n *node, call notification) {
	w.Lock()
	defer w.Unlock()
	if n.stoppedAt != nil {
		n.stop(int(call.thread))
		respond(n.filter, call, errRestart)
		return
	}
	if n.isReleased || (len(w.points) == 0 && w.counted == nil) {
		respond(n.filter, call, 0)
		return
	}
	names := w.note(n, call)
	known := systemCalls[call.number]
	// isDue counts the call for a point that means it, and says whether it is the nth or a later one.
	isDue := func(p *point) bool {
		if p.Call != known.family || !slices.ContainsFunc(names, p.File.MatchString) {
			return false
		}
		p.outcome.Matched++
		p.outcome.last = time.Now()
		return p.outcome.Matched >= p.Nth
	}
	var reached *point
	for _, p := range w.points {
		if p.Action != "fail" && isDue(p) && reached == nil {
			reached = p
		}
	}
	// A call that is not made does not fail either, and sync(2) has no way to report an error.
	canFail := (reached == nil || reached.Action == "after") && call.number != syscall.SYS_SYNC
	var errno syscall.Errno
	for _, p := range w.points {
		if p.Action != "fail" || !canFail || !isDue(p) {
			continue
		}
		errno = syscall.EIO
		if p.outcome.Matched == p.Nth {
			w.output.Encode(hit{p.ID, n.pid, processOf(int(call.thread)), known.name, names})
		}
	}
	if reached == nil {
		respond(n.filter, call, errno)
		return
	}
	w.stopAt(reached, n, call, errno, hit{reached.ID, n.pid, processOf(int(call.thread)), known.name, names})
}

// stopAt stops the node, and reports the hit. The thread stops on its way back from the kernel, with or without the call.
func (w *watcher) stopAt(p *point, n *node, call notification, errno syscall.Errno, found hit) {
	caller := int(call.thread)
	n.stoppedAt, n.stopped = p, map[int]bool{}
	n.stop(caller)
	if p.Action == "before" {
		respond(n.filter, call, errRestart)
		w.output.Encode(found)
		return
	}
	// The signal has woken the thread. Older kernels drop a response that comes before it sleeps again.
	deadline := time.Now().Add(time.Second)
	awaitState(caller, "D", func() bool { return time.Now().Before(deadline) })
	respond(n.filter, call, errno)
	isStopped := func() bool {
		w.Lock()
		defer w.Unlock()
		return n.stoppedAt == p
	}
	go func() {
		hasReturned := awaitState(caller, "Tt", isStopped)
		w.Lock()
		defer w.Unlock()
		if hasReturned && n.stoppedAt == p {
			w.output.Encode(found)
		} else if n.stoppedAt == p {
			n.resume()
		}
	}()
}

// note counts the call, and returns the names of its files below the data directory.
func (w *watcher) note(n *node, call notification) []string {
	paths, err := filesOf(call)
	family := systemCalls[call.number].family
	var names []string
	if len(systemCalls[call.number].files) == 0 {
		names = append(names, ".")
	}
	for _, each := range paths {
		if name, ok := w.nameOf(each); ok {
			names = append(names, name)
		}
	}
	// A rename or a link counts under its new name, since the old one is often random.
	if len(names) > 0 && w.counted != nil {
		w.counted.add(count{Call: family, File: names[len(names)-1], IsByChild: n.isChild(int(call.thread))})
	}
	for _, p := range w.points {
		if len(names) > 0 {
			p.seen.add(count{Call: family, File: names[len(names)-1]})
		} else if len(paths) > 0 {
			p.outcome.Outside++
		} else if errors.Is(err, fs.ErrPermission) {
			p.outcome.Hidden++
		}
	}
	return names
}

func (w *watcher) nameOf(file string) (string, bool) {
	if name, ok := w.below(file); ok {
		return name, true
	}
	folder, err := filepath.EvalSymlinks(filepath.Dir(file))
	if err != nil {
		return "", false
	}
	return w.below(filepath.Join(folder, filepath.Base(file)))
}

func (w *watcher) below(file string) (string, bool) {
	for _, folder := range w.folders {
		if file == folder {
			return ".", true
		}
		if name, ok := strings.CutPrefix(file, folder+"/"); ok {
			return name, true
		}
	}
	return "", false
}
