# Found by `gameday search --seed 1`: 2 of 643 acknowledged writes are lost.
# It reproduces in 7 of 10 trials.
version: 2
id: etcd-finding
title: Acknowledged writes are lost under kill faults
system: etcd
nodes: 3
parameters:
  {
    version: "3.5.2",
    quota_backend_bytes: "2147483648",
    snapshot_count: "default",
    backend_batch_interval: "default",
    backend_batch_limit: "default",
  }
judge: safety

load:
  {
    workload: set,
    concurrency: 16,
    duration: 10s,
    mix: { put_after_range_comparison: 1 },
    send_to: leader,
    deadline: 2s,
  }
settle: 20s

faults:
  - { name: kill-all, at: 1.4s, every: 1.7s, count: 4, kill: all, heal_after: 200ms }
