# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# The primary's entries reach the backups, and their replies are lost.
version: 2
id: second-store-n7
title: The planted bug n7 shows
system: second-store
parameters: { bug: n7 }
judge: safety
settle: 2s

load: { workload: register, concurrency: 8, duration: 10s, rate: 80/s, keys: 4, mix: { read: 1, compare_and_set: 3 } }

faults:
  - { name: deaf, at: 1s, every: 4s, count: 2, partition: leader, direction: in, heal_after: 2s }
