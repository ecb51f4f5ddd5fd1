# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# The power fails, and the backups go on without the primary.
version: 2
id: second-store-n6
title: The planted bug n6 shows
system: second-store
parameters: { bug: n6 }
judge: safety
settle: 2s

load: { workload: set, rate: 30/s, duration: 10s }

faults:
  - { name: cut, at: 2s, partition: leader, heal_after: 6s }
  - { name: blackout, after: cut, power_failure: all, heal_after: 200ms }
