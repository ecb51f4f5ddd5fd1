package main

// This file has the kernel's side: linux/seccomp.h and linux/filter.h.

import (
	"fmt"
	"syscall"
	"unsafe"
)

const (
	setModeFilter = 1
	// The filter does not slow the node with mitigations, has a listener, and no signal but SIGKILL ends a call that the
	// watcher has received. The last needs Linux 5.19.
	filterFlags     = 1<<2 | 1<<3 | 1<<5
	prSetNoNewPrivs = 38

	returnAllow  = 0x7fff0000
	returnNotify = 0x7fc00000

	ioctlReceive  = 0xc0502100
	ioctlSend     = 0xc0182101
	ioctlSetFlags = 0x40082104
	flagContinue  = 1
	flagSameCore  = 1

	pollIn = 1

	// errRestart is ERESTARTNOINTR. A thread with a pending signal never sees it: the kernel makes the call again.
	errRestart = syscall.Errno(513)
)

// A notification is a call that waits for the watcher.
type notification struct {
	id           uint64
	thread       uint32
	flags        uint32
	number       int32
	architecture uint32
	instruction  uint64
	arguments    [6]uint64
}

type response struct {
	id    uint64
	value int64
	errno int32
	flags uint32
}

func filterProgram() []syscall.SockFilter {
	load := func(offset uintptr) syscall.SockFilter {
		return syscall.SockFilter{Code: syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS, K: uint32(offset)}
	}
	skipUnless := func(test uint16, value uint32, count uint8) syscall.SockFilter {
		return syscall.SockFilter{Code: syscall.BPF_JMP | test | syscall.BPF_K, K: value, Jf: count}
	}
	allow := syscall.SockFilter{Code: syscall.BPF_RET | syscall.BPF_K, K: returnAllow}
	notify := syscall.SockFilter{Code: syscall.BPF_RET | syscall.BPF_K, K: returnNotify}
	// These are the offsets in `struct seccomp_data`.
	const number, arch, arguments = 0, 4, 16
	var ofCalls []syscall.SockFilter
	for each, call := range systemCalls {
		if call.flag == 0 {
			ofCalls = append(ofCalls, skipUnless(syscall.BPF_JEQ, uint32(each), 1), notify)
			continue
		}
		ofCalls = append(ofCalls, skipUnless(syscall.BPF_JEQ, uint32(each), 4),
			load(arguments+8*uintptr(call.flagArgument)), skipUnless(syscall.BPF_JSET, call.flag, 1), notify, allow)
	}
	head := []syscall.SockFilter{load(arch), skipUnless(syscall.BPF_JEQ, architecture, uint8(len(ofCalls)+1)), load(number)}
	return append(append(head, ofCalls...), allow)
}

// installFilter filters the calls of this thread, and returns the descriptor on which they arrive.
func installFilter() (int, error) {
	instructions := filterProgram()
	program := syscall.SockFprog{Len: uint16(len(instructions)), Filter: &instructions[0]}
	install := func() (int, syscall.Errno) {
		filter, _, errno := syscall.RawSyscall(sysSeccomp, setModeFilter, filterFlags, uintptr(unsafe.Pointer(&program)))
		return int(filter), errno
	}
	filter, errno := install()
	// Without CAP_SYS_ADMIN, only a process that gives up setuid programs may have a filter.
	if errno == syscall.EACCES {
		syscall.RawSyscall6(syscall.SYS_PRCTL, prSetNoNewPrivs, 1, 0, 0, 0, 0)
		filter, errno = install()
	}
	if errno == syscall.EBUSY {
		return 0, fmt.Errorf("another program supervises the system calls here already")
	}
	if errno != 0 {
		return 0, fmt.Errorf("the kernel refuses a seccomp filter (%w)", errno)
	}
	return filter, nil
}

// wakeOnSameCore shortens the way to the watcher and back. Kernels before 6.6 refuse it, which does no harm.
func wakeOnSameCore(filter int) {
	syscall.Syscall(syscall.SYS_IOCTL, uintptr(filter), ioctlSetFlags, flagSameCore)
}

// receive waits for the next call. It returns false when no process has the filter any more.
func receive(filter int) (notification, bool) {
	for {
		polled := struct {
			descriptor     int32
			wanted, events int16
		}{int32(filter), pollIn, 0}
		if _, _, errno := syscall.Syscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&polled)), 1, 0, 0, 0, 0); errno != 0 {
			continue
		}
		var call notification
		if polled.events&(syscall.EPOLLIN|syscall.EPOLLHUP) == syscall.EPOLLHUP {
			return call, false
		}
		if polled.events&pollIn == 0 {
			continue
		}
		// This fails if a signal has taken the call back meanwhile.
		if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, uintptr(filter), ioctlReceive, uintptr(unsafe.Pointer(&call))); errno == 0 {
			return call, true
		}
	}
}

// respond lets the call fail with errno, or with 0 lets the kernel make it. It returns false if the caller has ended.
func respond(filter int, call notification, errno syscall.Errno) bool {
	answer := response{id: call.id, errno: -int32(errno)}
	if errno == 0 {
		answer.flags = flagContinue
	}
	for {
		_, _, failure := syscall.Syscall(syscall.SYS_IOCTL, uintptr(filter), ioctlSend, uintptr(unsafe.Pointer(&answer)))
		if failure != syscall.EINTR {
			return failure == 0
		}
	}
}
