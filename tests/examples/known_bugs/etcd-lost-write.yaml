# Found by `gameday search --seed 1`: 1 of 442 acknowledged writes is lost.
# It reproduces in 6 of 10 trials.
version: 2
id: etcd-finding
title: Acknowledged writes are lost under kill faults
system: etcd
nodes: 1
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
    duration: 7s,
    mix: { put_after_range_comparison: 1 },
    send_to: leader,
    deadline: 2s,
  }
settle: 20s

faults:
  - { name: kill-any, at: 1.7s, every: 900ms, count: 4, kill: any, heal_after: 200ms }
