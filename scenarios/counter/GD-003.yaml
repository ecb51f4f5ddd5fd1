# yaml-language-server: $schema=../scenario.schema.json
# All nodes count to 600. The third node dies, the others count to 700, and it must show 700 after its restart.
version: 2
id: GD-003
title: "A node misses a hundred increments and catches up"
system: counter
nodes: 3

load: { script: counter/sync.ts, profile: count, count: 700, concurrency: 6, duration: 49s }
settle: 14s

objectives:
  convergence: 2s
  recovery: 10s # stricter than the target of 30 s

faults:
  - { name: node-dies, at: 42s, kill: node:2, heal_after: 7s }

criteria:
  - { alert: TargetMissing, expect: firing, during: node-dies }
