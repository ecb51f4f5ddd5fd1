# Node 0 stores the new epoch before the writes that it lacks. That epoch then wins it the election against node 1, which has them.
version: 2
id: r6
title: A follower dies while it catches up, and then the leader
system: zookeeper
judge: safety
nodes: 3

load: { workload: set, concurrency: 2, rate: 10/s, duration: 60s, deadline: 2s }

faults:
  - { name: lags, at: 1s, partition: node:0, heal_after: 12s }
  - { name: away, after: lags, wait: 8s, pause: node:1, heal_after: 18s }
  - {
      name: dies,
      after: away,
      kill: node:0,
      after_call: rename,
      file: version-2/currentEpoch,
      within: 16s,
      heal_after: 1s,
    }
  - { name: lost, after: dies, kill: node:2, heal_after: never }
