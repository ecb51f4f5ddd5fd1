# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# The leader wakes, appends the writes that have waited, and learns that other entries have their places.
version: 2
id: store-p01
title: The planted bug p01 shows
system: store
parameters: { bug: p01 }
judge: safety
settle: 2s

load: { workload: set, rate: 40/s, duration: 12s, send_to: any }

faults:
  - { name: sleeps, at: 1s, every: 3s, count: 3, pause: leader, heal_after: 1300ms }
