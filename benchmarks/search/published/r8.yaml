# Node 0 misses an election and more than 500 writes, so it is sent a snapshot of the new epoch.
version: 2
id: r8
title: A follower dies between a snapshot and the epoch that belongs to it
system: zookeeper
judge: safety
nodes: 3
parameters: { snap_count: 100 }

load: { workload: set, concurrency: 8, rate: 50/s, duration: 55s, deadline: 2s }

faults:
  - { name: lags, at: 1s, partition: node:0, heal_after: 26s }
  - { name: election, after: lags, wait: 4s, pause: leader, heal_after: 3s }
  - {
      name: dies,
      after: lags,
      wait: 22s,
      kill: node:0,
      before_call: rename,
      file: version-2/currentEpoch,
      within: 16s,
      heal_after: 200ms,
    }
