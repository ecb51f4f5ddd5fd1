# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower forwards a write, is cut off before the answer, and finds the leader again.
version: 2
id: store-p14
title: The planted bug p14 shows
system: store
parameters: { bug: p14 }
judge: safety
settle: 2s

load: { workload: register, concurrency: 12, rate: 60/s, duration: 20s, keys: 6, send_to: any, mix: { read: 1, write: 1 } }

faults:
  - { name: slow, at: 500ms, latency: all, delay: 80ms, heal_after: 18s }
  - { name: alone-1, after: slow, wait: 1s, partition: follower, heal_after: 1100ms }
  - { name: alone-2, after: slow, wait: 5s, partition: follower, heal_after: 1100ms }
  - { name: alone-3, after: slow, wait: 9s, partition: follower, heal_after: 1100ms }
  - { name: alone-4, after: slow, wait: 13s, partition: follower, heal_after: 1100ms }
