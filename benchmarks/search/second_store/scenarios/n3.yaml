# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# A primary that is cut off collects writes, and returns when its successor has died.
version: 2
id: second-store-n3
title: The planted bug n3 shows
system: second-store
parameters: { bug: n3 }
judge: safety
settle: 2s

load: { workload: set, rate: 20/s, duration: 9s, deadline: 500ms }

faults:
  - { name: cut, at: 1s, partition: leader, heal_after: 3s }
  - { name: successor, after: cut, when: { log: primary of view }, wait: 800ms, kill: same, heal_after: 4s }
