// The call watcher holds a node at the system calls that make its files durable, and there stops it or lets the call fail.
//
//	call-watcher watch SOCKET FOLDER   serves one node, whose data lie in FOLDER
//	call-watcher exec SOCKET WORD...   executes the node's command, under the watcher at SOCKET
//	call-watcher probe                 fails if the kernel refuses what the other two need
//
// It is no tracer. A seccomp filter, which all threads and children of the node inherit, passes only these calls to the
// watcher: see seccomp_unotify(2).
//
// The watcher reads a request from each line of its input, and writes replies and hits as lines of JSON. When the input
// ends, it lets the node run again. It must then stay until the node has ended, since the calls would fail without it.
package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"
)

// A request has one of its fields, or none if it only asks whether the watcher is there.
type request struct {
	Arm *point
	// Disarm is the id of a point. A node that is stopped at it stays so, since a pause may have begun meanwhile.
	Disarm int
	// Release is the pid of a command that is shutting down. Its calls no longer count.
	Release int
	// Count asks for the calls since the last such request. None are counted before the first.
	Count bool
}

// A filter and `exec` act on one thread, and only the main thread has the id of the process.
func init() { runtime.LockOSThread() }

func main() {
	err := errors.New("usage: call-watcher watch SOCKET FOLDER | exec SOCKET WORD... | probe")
	switch words := os.Args[1:]; {
	case len(words) == 3 && words[0] == "watch":
		err = watch(words[1], words[2])
	case len(words) >= 3 && words[0] == "exec":
		err = execute(words[1], words[2:])
	case len(words) == 1 && words[0] == "probe":
		_, err = installFilter()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func watch(socket, folder string) error {
	signal.Ignore(syscall.SIGPIPE)
	listener, err := listen(socket)
	if err != nil {
		return err
	}
	w := newWatcher(folder, json.NewEncoder(os.Stdout))
	go func() {
		for {
			if pid, filter, err := acceptNode(listener); err == nil {
				w.serve(pid, filter)
			}
		}
	}()
	defer w.finish()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var asked request
		if err := json.Unmarshal(lines.Bytes(), &asked); err != nil {
			return err
		}
		w.answer(asked)
	}
	return nil
}
