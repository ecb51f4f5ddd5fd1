# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# A backup returns too late for the log, while writes wait for the other backup.
version: 2
id: second-store-n1
title: The planted bug n1 shows
system: second-store
parameters: { bug: n1 }
judge: safety
settle: 2s

load: { workload: set, concurrency: 32, rate: 120/s, duration: 15s }

faults:
  - { name: away, at: 500ms, kill: follower, heal_after: 9s }
  - { name: slow, after: away, wait: 8s, latency: all, delay: 150ms, heal_after: 4s }
