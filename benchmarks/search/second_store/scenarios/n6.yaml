# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# The backups lose power, and go on without the primary.
version: 2
id: second-store-n6
title: The planted bug n6 shows
system: second-store
parameters: { bug: n6 }
judge: safety
settle: 2s

load: { workload: set, rate: 30/s, duration: 8s }

faults:
  - { name: blackout, at: 2s, power_failure: followers, heal_after: 1s }
  - { name: dies, after: blackout, kill: leader, heal_after: 4s }
