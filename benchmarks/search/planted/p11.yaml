# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A leader appends entries that are then replaced, and starts again before its next snapshot.
version: 2
id: store-p11
title: The planted bug p11 shows
system: store
parameters: { bug: p11 }
judge: safety
settle: 2s

load: { workload: set, rate: 20/s, duration: 11s }

faults:
  - { name: alone, at: 1s, partition: leader, heal_after: 2s }
  - { name: dies, after: alone, wait: 6s, kill: same, heal_after: 200ms }
