# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower dies again while it recovers.
version: 2
id: store-p16
title: The planted bug p16 shows
system: store
parameters: { bug: p16 }
judge: safety
settle: 2s

load: { workload: set, rate: 20/s, duration: 7s }

faults:
  - { name: dies, at: 2s, kill: follower, after_call: truncate, during: start, heal_after: 200ms }
