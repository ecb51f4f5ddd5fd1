# yaml-language-server: $schema=../scenario.schema.json
# First nothing that the leader sends arrives. Later the new leader receives nothing, while what it sends arrives.
version: 2
id: kv-one-way-partition
title: "The leader is cut off in one direction, then in the other"
system: kv
nodes: 3

load: { script: kv/storm.ts, profile: count, count: 7200, concurrency: 50, duration: 66s }

objectives:
  availability: 100% # target: no operation fails
  recovery: 15s

faults:
  - { name: mute, at: 20s, partition: leader, direction: out, heal_after: 8s }
  - { name: deaf, at: 38s, partition: leader, direction: in, heal_after: 8s }

criteria:
  - { alert: KvFollowerLagging, expect: silent, outside: faults }
  # A node that is cut off answers 503, and clients ask another one. These alerts count that for longer than the run lasts.
  - { alert: ErrorBudgetBurn1h, not_judged: the fault causes 503 }
  - { alert: ErrorBudgetBurn6h, not_judged: the fault causes 503 }
  - { alert: ErrorBudgetBurn1d, not_judged: the fault causes 503 }
  - { alert: ErrorBudgetBurn3d, not_judged: the fault causes 503 }
