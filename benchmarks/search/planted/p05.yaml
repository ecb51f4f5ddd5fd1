# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower dies when it has just created a segment.
version: 2
id: store-p05
title: The planted bug p05 shows
system: store
parameters: { bug: p05 }
judge: safety
settle: 2s

load: { workload: set, concurrency: 16, rate: 100/s, duration: 12s }

faults:
  - { name: dies, at: 500ms, kill: follower, after_call: fsync, file: wal, within: 10s, heal_after: 200ms }
