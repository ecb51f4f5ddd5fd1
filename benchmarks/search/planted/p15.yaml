# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# All nodes start again between a change of members and their next snapshot.
version: 2
id: store-p15
title: The planted bug p15 shows
system: store
parameters: { bug: p15 }
judge: safety
settle: 2s

load: { workload: set, rate: 10/s, duration: 14s }

faults:
  - { name: renewed, at: 1s, replace: follower }
  - { name: dies, after: renewed, wait: 1s, kill: all, heal_after: 200ms }
