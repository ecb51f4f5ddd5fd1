package main

// This file says which system calls belong to each family, and finds the files that a call means.

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

const (
	atWorkingDirectory = -100
	atEmptyPath        = 0x1000
	rwfDsync           = 0x2
	rwfSync            = 0x4
	sysOpenat2         = 437
)

// A systemCall is a member of a family.
type systemCall struct {
	name, family string
	// files is empty if the call means all files.
	files   []fileArgument
	changes condition
	// If there is a flag, the filter passes the call on only while its flagArgument has one of those bits.
	flagArgument int
	flag         uint32
}

// A condition says whether a call would change anything in its files.
type condition func(call notification, files []string) bool

// A fileArgument returns the absolute path of a file that the call names.
type fileArgument func(call notification) (string, error)

var systemCalls = withOlderCalls(map[int32]systemCall{
	syscall.SYS_FSYNC:     {"fsync", "fsync", files(descriptor(0)), always, 0, 0},
	syscall.SYS_FDATASYNC: {"fdatasync", "fsync", files(descriptor(0)), always, 0, 0},
	syscall.SYS_MSYNC:     {"msync", "fsync", files(mapping(0)), always, 2, syscall.MS_SYNC},
	sysPwritev2:           {"pwritev2", "fsync", files(descriptor(0)), always, 5, rwfDsync | rwfSync},
	sysSyncfs:             {"syncfs", "fsync", files(descriptor(0)), always, 0, 0},
	syscall.SYS_SYNC:      {"sync", "fsync", files(), always, 0, 0},

	// This is no member of `fsync`, because it makes nothing durable.
	syscall.SYS_SYNC_FILE_RANGE: {"sync_file_range", "sync_file_range", files(descriptor(0)), always, 0, 0},

	syscall.SYS_RENAMEAT:  {"renameat", "rename", files(pathAt(0, 1), pathAt(2, 3)), exists, 0, 0},
	sysRenameat2:          {"renameat2", "rename", files(pathAt(0, 1), pathAt(2, 3)), exists, 0, 0},
	syscall.SYS_TRUNCATE:  {"truncate", "truncate", files(path(0)), exists, 0, 0},
	syscall.SYS_FTRUNCATE: {"ftruncate", "truncate", files(descriptor(0)), always, 0, 0},
	syscall.SYS_OPENAT:    {"openat", "truncate", files(pathAt(0, 1)), hasData, 2, syscall.O_TRUNC},
	sysOpenat2:            {"openat2", "truncate", files(pathAt(0, 1)), opensToTruncate, 0, 0},
	syscall.SYS_UNLINKAT:  {"unlinkat", "unlink", files(pathAt(0, 1)), exists, 0, 0},
	syscall.SYS_LINKAT:    {"linkat", "link", files(pathAt(0, 1), pathAt(2, 3)), canLink, 0, 0},
	syscall.SYS_SYMLINKAT: {"symlinkat", "link", files(pathAt(1, 2)), isNew, 0, 0},
	syscall.SYS_MKDIRAT:   {"mkdirat", "mkdir", files(pathAt(0, 1)), isNew, 0, 0},
	syscall.SYS_FALLOCATE: {"fallocate", "fallocate", files(descriptor(0)), always, 0, 0},
})

func files(arguments ...fileArgument) []fileArgument { return arguments }

// filesOf returns the files of the call. It returns none if the call changes nothing.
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
	if !known.changes(call, found) {
		return nil, nil
	}
	return found, nil
}

func always(notification, []string) bool { return true }

func exists(call notification, files []string) bool { return !isMissing(call, files[0]) }

func hasData(call notification, files []string) bool {
	status, err := os.Lstat(inProc(call, "root") + files[0])
	if err != nil {
		return !errors.Is(err, fs.ErrNotExist)
	}
	return status.Size() > 0
}

// The flags of openat2 are the first field of a structure, which a filter cannot read.
func opensToTruncate(call notification, files []string) bool {
	flags, _ := readMemory(call, call.arguments[2], 8)
	return len(flags) == 8 && binary.NativeEndian.Uint64(flags)&syscall.O_TRUNC != 0 && hasData(call, files)
}

func isNew(call notification, files []string) bool {
	return isMissing(call, files[0]) && !isMissing(call, filepath.Dir(files[0]))
}

// A file that was opened with O_TMPFILE has no name yet, and is linked by its descriptor.
func canLink(call notification, files []string) bool {
	hasEmptyPath := call.number == syscall.SYS_LINKAT && call.arguments[4]&atEmptyPath != 0
	isDescriptor := hasEmptyPath || strings.HasPrefix(files[0], "/proc/") || strings.HasPrefix(files[0], "/dev/fd/")
	return (isDescriptor || exists(call, files)) && isNew(call, files[1:])
}

func isMissing(call notification, file string) bool {
	_, err := os.Lstat(inProc(call, "root") + file)
	return errors.Is(err, fs.ErrNotExist)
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
	text, err := readMemory(call, address, syscall.PathMax)
	name, _, _ := bytes.Cut(text, []byte{0})
	return string(name), err
}

// readMemory returns fewer bytes if the mapping ends before them.
func readMemory(call notification, address uint64, size int) ([]byte, error) {
	memory, err := syscall.Open(inProc(call, "mem"), syscall.O_RDONLY, 0)
	if err != nil {
		return nil, err
	}
	defer syscall.Close(memory)
	read := make([]byte, size)
	length, err := syscall.Pread(memory, read, int64(address))
	if err != nil {
		return nil, err
	}
	return read[:length], nil
}

func mapping(argument int) fileArgument {
	return func(call notification) (string, error) {
		maps, err := os.ReadFile(inProc(call, "maps"))
		for line := range strings.SplitSeq(string(maps), "\n") {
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
