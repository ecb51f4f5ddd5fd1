# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower dies when it has just created a segment.
version: 2
id: store-p05
title: The planted bug p05 shows
system: store
parameters: { bug: p05 }
judge: safety
settle: 2s

load: { workload: set, rate: 40/s, duration: 8s }

faults:
  - { name: dies, at: 500ms, kill: follower, after_call: fsync, file: wal, within: 6s, heal_after: 200ms }
