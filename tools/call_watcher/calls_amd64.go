package main

import "syscall"

const (
	architecture = 0xc000003e
	sysSeccomp   = 317
	sysRenameat2 = 316
	sysPwritev2  = 328
	sysSyncfs    = 306
)

// withOlderCalls adds the calls that newer architectures have only in their form with `at`.
func withOlderCalls(calls map[int32]systemCall) map[int32]systemCall {
	calls[syscall.SYS_RENAME] = systemCall{"rename", "rename", files(path(0), path(1)), exists, 0, 0}
	calls[syscall.SYS_OPEN] = systemCall{"open", "truncate", files(path(0)), hasData, 1, syscall.O_TRUNC}
	calls[syscall.SYS_CREAT] = systemCall{"creat", "truncate", files(path(0)), hasData, 0, 0}
	calls[syscall.SYS_UNLINK] = systemCall{"unlink", "unlink", files(path(0)), exists, 0, 0}
	calls[syscall.SYS_RMDIR] = systemCall{"rmdir", "unlink", files(path(0)), exists, 0, 0}
	calls[syscall.SYS_LINK] = systemCall{"link", "link", files(path(0), path(1)), canLink, 0, 0}
	calls[syscall.SYS_SYMLINK] = systemCall{"symlink", "link", files(path(1)), isNew, 0, 0}
	calls[syscall.SYS_MKDIR] = systemCall{"mkdir", "mkdir", files(path(0)), isNew, 0, 0}
	return calls
}
