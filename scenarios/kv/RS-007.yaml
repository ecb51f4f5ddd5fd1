# yaml-language-server: $schema=../scenario.schema.json
# A rolling upgrade: two versions side by side, the previous release and the working tree, and every node upgraded in turn.
version: 2
id: RS-007
title: "Rolling upgrade from the previous release"
system: kv
nodes: 3
start_from: previous

load: { script: kv/storm.ts, profile: count, count: 7000, concurrency: 50, duration: 70s }

objectives:
  availability: 100% # target: no operation fails
  recovery: 30s

faults:
  - { name: first, at: 20s, upgrade: node:0, heal_after: 500ms }
  - { name: second, at: 32s, upgrade: node:1, heal_after: 500ms }
  - { name: third, at: 44s, upgrade: node:2, heal_after: 500ms }

criteria:
  # These fire when a node needs 5 s to start. The objective `recovery` limits that time.
  - { alert: KvFollowerLagging, expect: silent, outside: faults }
  - { alert: TargetMissing, expect: silent, outside: faults }
