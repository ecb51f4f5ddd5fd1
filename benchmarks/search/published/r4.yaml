# A server begins a new log after each start. On a full disk that file stays empty.
version: 2
id: r4
title: A server dies while its disk is full
system: zookeeper
judge: safety
nodes: 3

load: { workload: set, concurrency: 1, rate: 3/s, duration: 50s }

faults:
  - { name: dies, at: 1s, kill: follower, heal_after: 500ms }
  - { name: full, after: dies, wait: 600ms, disk_full: same, heal_after: 21s }
  - { name: dies-again, after: full, wait: 20s, kill: same, heal_after: 2s }
