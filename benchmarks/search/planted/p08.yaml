# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower that was cut off dies while it saves the leader's snapshot.
version: 2
id: store-p08
title: The planted bug p08 shows
system: store
parameters: { bug: p08 }
judge: safety
settle: 2s

load: { workload: set, concurrency: 16, rate: 100/s, duration: 20s }

faults:
  - { name: away, at: 1s, partition: follower, heal_after: 12s }
  - {
      name: dies,
      after: away,
      wait: 8s,
      kill: same,
      before_call: rename,
      file: "snap/*.tmp",
      within: 9s,
      heal_after: 200ms,
    }
