# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower dies while it saves the leader's snapshot.
version: 2
id: store-p07
title: The planted bug p07 shows
system: store
parameters: { bug: p07 }
judge: safety
settle: 2s

load: { workload: set, rate: 100/s, duration: 12s }

faults:
  - { name: away, at: 1s, kill: follower, heal_after: 5s }
