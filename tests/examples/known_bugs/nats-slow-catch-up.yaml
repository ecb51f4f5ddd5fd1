# Cause: while the leader is cut off, it adds entries to its Raft log that are never committed. On its return, `processAppendEntry` drops
# only one of them for each attempt to catch up, about every 2 s. It keeps logging
# `Expected first catchup entry to be a snapshot and peerstate, will retry`, and the stream is missing a copy for minutes.
#
# Expected: the server drops all those entries, and catches up within seconds.
#
# Without the kill, TCP may still deliver all that the new leader has sent, and the server then has no need to catch up.
version: 2
id: nats-slow-catch-up
title: The leader of a stream is cut off while clients publish to it, and starts again later
system: nats
judge: safety
nodes: 3
parameters: { version: "2.15.2", sync_interval: always }

load: { workload: set, concurrency: 8, rate: 40/s, duration: 22s, send_to: any, deadline: 500ms }

faults:
  - { name: cut, at: 1s, partition: leader, heal_after: 8s }
  - { name: dies, after: cut, wait: 7s, kill: same, heal_after: 7s }
