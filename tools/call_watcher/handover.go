package main

// This file has both ends of the socket by which a starting node hands its filter to the watcher.

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"
)

const prSetPtracer = 0x59616d61

// The address is abstract, so there is no file to remove.
func address(socket string) *syscall.SockaddrUnix { return &syscall.SockaddrUnix{Name: "@" + socket} }

func newSocket() (int, error) {
	return syscall.Socket(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
}

func listen(socket string) (int, error) {
	listener, err := newSocket()
	if err != nil {
		return 0, err
	}
	if err := syscall.Bind(listener, address(socket)); err != nil {
		return 0, err
	}
	return listener, syscall.Listen(listener, 8)
}

// peerOf returns the pid at the other end. Anybody can reach an abstract address, so it refuses other users.
func peerOf(connection int) (int, error) {
	peer, err := syscall.GetsockoptUcred(connection, syscall.SOL_SOCKET, syscall.SO_PEERCRED)
	if err != nil {
		return 0, err
	}
	if int(peer.Uid) != os.Geteuid() {
		return 0, errors.New("it belongs to another user")
	}
	return int(peer.Pid), nil
}

// acceptNode waits for the next start of the node.
func acceptNode(listener int) (pid, filter int, err error) {
	connection, _, err := syscall.Accept4(listener, syscall.SOCK_CLOEXEC)
	if err != nil {
		return 0, 0, err
	}
	defer syscall.Close(connection)
	if pid, err = peerOf(connection); err != nil {
		return 0, 0, err
	}
	control := make([]byte, syscall.CmsgSpace(4))
	_, length, _, _, err := syscall.Recvmsg(connection, make([]byte, 1), control, 0)
	if err != nil {
		return 0, 0, err
	}
	if messages, _ := syscall.ParseSocketControlMessage(control[:length]); len(messages) == 1 {
		if descriptors, _ := syscall.ParseUnixRights(&messages[0]); len(descriptors) == 1 {
			return pid, descriptors[0], nil
		}
	}
	return 0, 0, errors.New("no filter was sent")
}

// execute puts this process under the watcher, and replaces it with the command. It returns only if that fails.
func execute(socket string, words []string) error {
	program, err := exec.LookPath(words[0])
	if err != nil && !errors.Is(err, exec.ErrDot) {
		return err
	}
	if err := handOver(socket); err != nil {
		return fmt.Errorf("cannot start under Gameday's call watcher: %w", err)
	}
	err = syscall.Exec(program, words, os.Environ())
	// As with execvp(3), a script needs no `#!`.
	if err == syscall.ENOEXEC {
		err = syscall.Exec("/bin/sh", append([]string{"sh", program}, words[1:]...), os.Environ())
	}
	return fmt.Errorf("cannot execute %s: %w", program, err)
}

func handOver(socket string) error {
	connection, err := newSocket()
	if err != nil {
		return err
	}
	if err := syscall.Connect(connection, address(socket)); err != nil {
		return err
	}
	watcher, err := peerOf(connection)
	if err != nil {
		return err
	}
	// Under Yama this lets the watcher read the names of files from the node's memory. Without Yama it fails, and is not needed.
	syscall.RawSyscall(syscall.SYS_PRCTL, prSetPtracer, uintptr(watcher), 0)
	filter, err := installFilter()
	if err != nil {
		return err
	}
	return syscall.Sendmsg(connection, []byte{0}, syscall.UnixRights(filter), nil, 0)
}
