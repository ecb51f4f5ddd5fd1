package main

// This file stops and resumes the processes of a node.

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// A node is one start of the node's command, with all its descendants.
type node struct {
	pid, filter int
	isReleased  bool
	// stoppedAt is the point at which the node is stopped, and stopped has the processes of the last such stop.
	stoppedAt *point
	stopped   map[int]bool
	// children has the answers of isChild.
	children map[int]bool
}

// launchers start a server and wait for it. The node's main process is the first below them.
var launchers = strings.Fields("sh bash dash ash su sudo runuser timeout tini dumb-init")

// isChild says whether the thread belongs to a process other than the node's main one.
func (n *node) isChild(thread int) bool {
	found, isKnown := n.children[thread]
	if isKnown {
		return found
	}
	for pid := processOf(thread); pid != n.pid && !found; {
		pid, _ = strconv.Atoi(statusOf(pid, "PPid"))
		name, _ := os.ReadFile(fmt.Sprintf("/proc/%d/comm", pid))
		found = !slices.Contains(launchers, strings.TrimSpace(string(name)))
	}
	if len(n.children) < tallyMax {
		n.children[thread] = found
	}
	return found
}

func processOf(thread int) int {
	process, _ := strconv.Atoi(statusOf(thread, "Tgid"))
	return process
}

// stop ends all work of the node, first in the process of the calling thread. A thread with a pending SIGSTOP runs none
// of its own code any more, so each thread gets one: the thread that the kernel would choose may be waiting for the disk.
func (n *node) stop(caller int) {
	process := processOf(caller)
	syscall.Tgkill(process, caller, syscall.SIGSTOP)
	for queue := []int{process, n.pid}; len(queue) > 0; queue = queue[1:] {
		pid := queue[0]
		if pid <= 0 || n.stopped[pid] {
			continue
		}
		n.stopped[pid] = true
		// The first thread that takes a SIGSTOP stops the others, and this is sooner than listing them.
		syscall.Kill(pid, syscall.SIGSTOP)
		threads := threadsOf(pid)
		for _, thread := range threads {
			syscall.Tgkill(pid, thread, syscall.SIGSTOP)
		}
		for _, thread := range threads {
			children, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/children", pid, thread))
			queue = append(queue, numbers(strings.Fields(string(children)))...)
		}
	}
}

func (n *node) resume() {
	// The command comes last, because `su` and `sudo` stop themselves when they find their child stopped.
	for pid := range n.stopped {
		if pid != n.pid {
			syscall.Kill(pid, syscall.SIGCONT)
		}
	}
	if n.stopped[n.pid] {
		syscall.Kill(n.pid, syscall.SIGCONT)
	}
	n.stoppedAt, n.stopped = nil, map[int]bool{}
}

func threadsOf(pid int) []int {
	folder, err := os.Open(fmt.Sprintf("/proc/%d/task", pid))
	if err != nil {
		return nil
	}
	defer folder.Close()
	names, _ := folder.Readdirnames(0)
	return numbers(names)
}

func numbers(words []string) []int {
	found := make([]int, len(words))
	for index, word := range words {
		found[index], _ = strconv.Atoi(word)
	}
	return found
}

// statusOf returns the first word of a field of proc_pid_status(5). It is empty if the thread has ended.
func statusOf(thread int, field string) string {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", thread))
	_, rest, _ := strings.Cut(string(status), "\n"+field+":\t")
	return rest[:max(0, strings.IndexAny(rest, " \n"))]
}

// awaitState waits while `goesOn` until the thread is in one of the states. It returns false if that did not happen.
func awaitState(thread int, states string, goesOn func() bool) bool {
	for ; goesOn(); time.Sleep(200 * time.Microsecond) {
		state := statusOf(thread, "State")
		if state == "" || state == "Z" {
			return false
		}
		if strings.Contains(states, state) {
			return true
		}
	}
	return false
}
