# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# The power fails after the first snapshot.
version: 2
id: store-p02
title: The planted bug p02 shows
system: store
parameters: { bug: p02 }
judge: safety
settle: 2s

load: { workload: set, rate: 80/s, duration: 9s }

faults:
  - { name: blackout, at: 6s, power_failure: follower, heal_after: 200ms }
