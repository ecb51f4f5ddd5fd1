module gameday/call_watcher

go 1.21
