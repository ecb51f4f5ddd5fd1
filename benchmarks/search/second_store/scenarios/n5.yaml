# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# A new primary answers reads while its only backup catches up.
version: 2
id: second-store-n5
title: The planted bug n5 shows
system: second-store
parameters: { bug: n5 }
judge: safety
settle: 2s

load: { workload: register, rate: 60/s, duration: 10s, keys: 2, send_to: any }

faults:
  - { name: away, at: 500ms, kill: node:0, heal_after: 4s }
  - { name: dark, after: away, wait: 3s, kill: node:1, heal_after: 1s }
  - { name: gone, after: dark, kill: node:2, heal_after: 5s }
