# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower installs a snapshot while nothing is written, and then loses power.
version: 2
id: store-p03
title: The planted bug p03 shows
system: store
parameters: { bug: p03 }
judge: safety
settle: 2s

load: { workload: set, rate: 100/s, duration: 16s, idle: [{ at: 8s, for: 6s }] }

faults:
  - { name: away, at: 1s, pause: follower, heal_after: 8s }
