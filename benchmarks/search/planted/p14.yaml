# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower forwards a write, is cut off before the answer, and finds the leader again.
version: 2
id: store-p14
title: The planted bug p14 shows
system: store
parameters: { bug: p14 }
judge: safety
settle: 2s

load: { workload: register, rate: 40/s, duration: 16s, keys: 4, send_to: any }

faults:
  - { name: deaf, at: 1s, every: 3s, count: 4, partition: follower, direction: in, heal_after: 1200ms }
