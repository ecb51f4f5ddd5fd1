# Cause: a server that stops syncs a Raft snapshot of the stream, but not the messages that it stands for. After a power failure, each
# server's messages are behind its snapshot. Each waits for a leader to catch up from, and keeps logging
# `catchup aborted, no leader for stream`.
#
# Expected: the stream gets a leader and takes messages again, even if those that were not synced are lost.
version: 2
id: nats-no-leader
title: The power of all servers fails soon after a restart
system: nats
judge: safety
nodes: 3
parameters: { version: "2.15.2", sync_interval: 2m }

load: { workload: set, concurrency: 1, rate: 20/s, duration: 12s, deadline: 2s }
settle: 20s

faults:
  - { name: stops, at: 3s, restart: all, heal_after: 200ms }
  - { name: dark, after: stops, wait: 4s, power_failure: all, heal_after: 500ms }
