package main

import "syscall"

const (
	architecture = 0xc000003e
	sysSeccomp   = 317
	sysRenameat2 = 316
)

// withOlderCalls adds the calls that newer architectures have only in their form with `at`.
func withOlderCalls(calls map[int32]systemCall) map[int32]systemCall {
	calls[syscall.SYS_RENAME] = systemCall{"rename", "rename", files(path(0), path(1)), 0, 0}
	calls[syscall.SYS_OPEN] = systemCall{"open", "truncate", files(path(0)), 1, syscall.O_TRUNC}
	calls[syscall.SYS_CREAT] = systemCall{"creat", "truncate", files(path(0)), 0, 0}
	calls[syscall.SYS_UNLINK] = systemCall{"unlink", "unlink", files(path(0)), 0, 0}
	calls[syscall.SYS_RMDIR] = systemCall{"rmdir", "unlink", files(path(0)), 0, 0}
	return calls
}
