# yaml-language-server: $schema=../scenario.schema.json
# The leader is cut off from all others while clients still reach it: it must stop serving, and the others elect.
version: 2
id: kv-leader-partition
title: "The leader is cut off from its peers"
system: kv
nodes: 3

load: { script: kv/storm.ts, profile: count, count: 5500, concurrency: 50, duration: 50s }

objectives:
  availability: 100% # target: no operation fails
  recovery: 15s

faults:
  - { name: cut, at: 20s, partition: leader, heal_after: 10s }

criteria:
  - { alert: KvFollowerLagging, expect: silent, outside: faults }
  # A node that is cut off answers 503, and clients ask another one. These alerts count that for longer than the run lasts.
  - { alert: ErrorBudgetBurn1h, not_judged: the fault causes 503 }
  - { alert: ErrorBudgetBurn6h, not_judged: the fault causes 503 }
  - { alert: ErrorBudgetBurn1d, not_judged: the fault causes 503 }
  - { alert: ErrorBudgetBurn3d, not_judged: the fault causes 503 }
