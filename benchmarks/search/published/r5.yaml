# After their restart the others hold no entries from before their last snapshot, so node 0 is sent a snapshot.
# It has synced the new commit index, and not yet the snapshot, when its power fails.
version: 2
id: r5
title: The power fails while a member stores a snapshot of the leader
system: etcd
judge: safety
nodes: 3
parameters: { snapshot_count: 100 }

load: { workload: set, concurrency: 4, rate: 30/s, duration: 36s, deadline: 2s }

faults:
  - { name: lags, at: 1s, partition: node:0, heal_after: 18s }
  - { name: first, after: lags, wait: 11s, kill: node:1, heal_after: 200ms }
  - { name: second, after: lags, wait: 11s, kill: node:2, heal_after: 200ms }
  - {
      name: dark,
      after: second,
      power_failure: node:0,
      before_call: fsync,
      file: "member/snap/*.snap",
      within: 20s,
      heal_after: 200ms,
    }
