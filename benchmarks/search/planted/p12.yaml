# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# Keys are deleted while a follower is away for so long that it needs a snapshot.
version: 2
id: store-p12
title: The planted bug p12 shows
system: store
parameters: { bug: p12 }
judge: safety
settle: 2s

load: { workload: set, concurrency: 16, rate: 100/s, duration: 17s, mix: { write: 2, delete: 1 } }

faults:
  - { name: away, at: 1500ms, kill: follower, heal_after: 13s }
