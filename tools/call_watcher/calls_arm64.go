package main

const (
	architecture = 0xc00000b7
	sysSeccomp   = 277
	sysRenameat2 = 276
	sysPwritev2  = 287
	sysSyncfs    = 267
)

func withOlderCalls(calls map[int32]systemCall) map[int32]systemCall { return calls }
