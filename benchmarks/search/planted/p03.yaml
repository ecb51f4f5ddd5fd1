# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower installs a snapshot while nothing is written, and then loses power.
version: 2
id: store-p03
title: The planted bug p03 shows
system: store
parameters: { bug: p03 }
judge: safety
settle: 2s

load: { workload: set, rate: 100/s, duration: 15s, idle: [{ at: 5s, for: 8s }] }

faults:
  - { name: away, at: 1s, kill: follower, heal_after: 5s }
  - { name: blackout, after: away, wait: 7500ms, power_failure: same, heal_after: 200ms }
