# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower's disk is full for a moment, and the follower starts again before its next snapshot.
version: 2
id: store-p09
title: The planted bug p09 shows
system: store
parameters: { bug: p09 }
judge: safety
settle: 2s

load: { workload: set, rate: 30/s, duration: 9s }

faults:
  - { name: full, at: 1s, disk_full: follower, heal_after: 2s }
  - { name: dies, after: full, wait: 4s, kill: same, heal_after: 200ms }
