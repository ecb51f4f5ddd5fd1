# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# A primary that is cut off collects writes, and is then started again.
version: 2
id: second-store-n8
title: The planted bug n8 shows
system: second-store
parameters: { bug: n8 }
judge: safety
settle: 2s

load: { workload: set, rate: 30/s, duration: 7s }

faults:
  - { name: cut, at: 1s, partition: leader, heal_after: 3s }
  - { name: dies, after: cut, wait: 2s, kill: same, heal_after: 200ms }
