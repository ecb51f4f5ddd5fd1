# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower dies before the rename of its own snapshot.
version: 2
id: store-p06
title: The planted bug p06 shows
system: store
parameters: { bug: p06 }
judge: safety
settle: 2s

load: { workload: set, concurrency: 16, rate: 100/s, duration: 16s }

faults:
  - { name: dies, at: 1s, kill: follower, before_call: rename, file: "snap/*.tmp", within: 14s, heal_after: 200ms }
