# yaml-language-server: $schema=../scenario.schema.json
# The disk of a follower is full. It refuses writes, the others go on, and it catches up when there is space again.
version: 2
id: kv-disk-full
title: "The disk of a follower is full"
system: kv
nodes: 3

load: { script: kv/storm.ts, profile: count, count: 5000, concurrency: 50, duration: 45s }

objectives:
  availability: 100% # target: no operation fails
  recovery: 15s

faults:
  - { name: full, at: 8s, disk_full: follower, heal_after: 16s }

criteria:
  - { alert: KvDiskFull, expect: firing, during: full }
  - { alert: KvFollowerLagging, expect: firing, during: full }
  # The node with the full disk answers 507, and clients ask another one. These alerts count that for longer than the run lasts.
  - { alert: ErrorBudgetBurn1h, not_judged: the fault causes 507 }
  - { alert: ErrorBudgetBurn6h, not_judged: the fault causes 507 }
  - { alert: ErrorBudgetBurn1d, not_judged: the fault causes 507 }
  - { alert: ErrorBudgetBurn3d, not_judged: the fault causes 507 }
