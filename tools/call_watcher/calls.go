package main

// This file says which system calls belong to each family, and finds the files that a call means.

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

const atWorkingDirectory = -100

// A systemCall is a member of a family. If it has a flag, it is one only while its flagArgument has that bit.
type systemCall struct {
	name, family string
	files        []fileArgument
	flagArgument int
	flag         uint32
}

// A fileArgument returns the absolute path of a file that the call names.
type fileArgument func(call notification) (string, error)

var systemCalls = withOlderCalls(map[int32]systemCall{
	syscall.SYS_FSYNC:     {"fsync", "fsync", files(descriptor(0)), 0, 0},
	syscall.SYS_FDATASYNC: {"fdatasync", "fsync", files(descriptor(0)), 0, 0},
	syscall.SYS_MSYNC:     {"msync", "fsync", files(mapping(0)), 2, syscall.MS_SYNC},
	syscall.SYS_RENAMEAT:  {"renameat", "rename", files(pathAt(0, 1), pathAt(2, 3)), 0, 0},
	sysRenameat2:          {"renameat2", "rename", files(pathAt(0, 1), pathAt(2, 3)), 0, 0},
	syscall.SYS_TRUNCATE:  {"truncate", "truncate", files(path(0)), 0, 0},
	syscall.SYS_FTRUNCATE: {"ftruncate", "truncate", files(descriptor(0)), 0, 0},
	syscall.SYS_OPENAT:    {"openat", "truncate", files(pathAt(0, 1)), 2, syscall.O_TRUNC},
	syscall.SYS_UNLINKAT:  {"unlinkat", "unlink", files(pathAt(0, 1)), 0, 0},
})

func files(arguments ...fileArgument) []fileArgument { return arguments }

// filesOf returns the files of the call. It returns none if the call changes nothing: its file is missing, or it opens
// an empty one.
func filesOf(call notification) ([]string, error) {
	known := systemCalls[call.number]
	var found []string
	for _, argument := range known.files {
		file, err := argument(call)
		if err != nil {
			return nil, err
		}
		found = append(found, file)
	}
	if known.family == "fsync" || known.name == "ftruncate" {
		return found, nil
	}
	status, err := os.Lstat(inProc(call, "root") + found[0])
	isOpen := known.family == "truncate" && known.name != "truncate"
	if errors.Is(err, fs.ErrNotExist) || (err == nil && isOpen && status.Size() == 0) {
		return nil, nil
	}
	return found, nil
}

func inProc(call notification, name string) string {
	return fmt.Sprintf("/proc/%d/%s", call.thread, name)
}

func descriptor(argument int) fileArgument {
	return func(call notification) (string, error) {
		link := "cwd"
		if number := int32(call.arguments[argument]); number != atWorkingDirectory {
			link = fmt.Sprint("fd/", number)
		}
		file, err := os.Readlink(inProc(call, link))
		return strings.TrimSuffix(file, " (deleted)"), err
	}
}

func path(argument int) fileArgument {
	return relativeTo(func(call notification) (string, error) { return os.Readlink(inProc(call, "cwd")) }, argument)
}

func pathAt(folder, argument int) fileArgument { return relativeTo(descriptor(folder), argument) }

func relativeTo(folder fileArgument, argument int) fileArgument {
	return func(call notification) (string, error) {
		file, err := readText(call, call.arguments[argument])
		if err != nil || filepath.IsAbs(file) {
			return filepath.Clean(file), err
		}
		base, err := folder(call)
		return filepath.Join(base, file), err
	}
}

func readText(call notification, address uint64) (string, error) {
	memory, err := syscall.Open(inProc(call, "mem"), syscall.O_RDONLY, 0)
	if err != nil {
		return "", err
	}
	defer syscall.Close(memory)
	text := make([]byte, syscall.PathMax)
	length, err := syscall.Pread(memory, text, int64(address))
	if err != nil {
		return "", err
	}
	name, _, _ := bytes.Cut(text[:length], []byte{0})
	return string(name), nil
}

func mapping(argument int) fileArgument {
	return func(call notification) (string, error) {
		maps, err := os.ReadFile(inProc(call, "maps"))
		for _, line := range strings.Split(string(maps), "\n") {
			name := strings.IndexByte(line, '/')
			if name < 0 {
				continue
			}
			var from, to uint64
			fmt.Sscanf(line, "%x-%x", &from, &to)
			if address := call.arguments[argument]; from <= address && address < to {
				return strings.TrimSuffix(line[name:], " (deleted)"), nil
			}
		}
		return "", err
	}
}
