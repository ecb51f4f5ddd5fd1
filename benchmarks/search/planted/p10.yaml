# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# The sync of a follower's snapshot fails, and the follower starts again before its next one.
version: 2
id: store-p10
title: The planted bug p10 shows
system: store
parameters: { bug: p10 }
judge: safety
settle: 2s

load: { workload: set, rate: 50/s, duration: 13s }

faults:
  - { name: fails, at: 1s, io_error: follower, call: fsync, file: "snap/*.tmp", within: 8s, heal_after: 300ms }
  - { name: dies, after: fails, wait: 2s, kill: same, heal_after: 200ms }
