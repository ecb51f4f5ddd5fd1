module gameday/call_watcher

// Not later than the Go of conda-forge, which builds this on a machine without Go.
go 1.26.0
