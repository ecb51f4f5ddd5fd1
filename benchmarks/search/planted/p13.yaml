# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# The leader wakes, and answers the reads that have waited.
version: 2
id: store-p13
title: The planted bug p13 shows
system: store
parameters: { bug: p13 }
judge: safety
settle: 2s

load: { workload: register, rate: 60/s, duration: 16s, keys: 2, send_to: any, mix: { read: 2, write: 1 } }

faults:
  - { name: sleeps, at: 1s, every: 3s, count: 4, pause: leader, heal_after: 1800ms }
