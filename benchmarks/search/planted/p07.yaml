# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower that was cut off dies while it saves the leader's snapshot.
version: 2
id: store-p07
title: The planted bug p07 shows
system: store
parameters: { bug: p07 }
judge: safety
settle: 2s

load: { workload: set, rate: 80/s, duration: 12s }

faults:
  - { name: away, at: 1s, partition: follower, heal_after: 5s }
  - {
      name: dies,
      after: away,
      wait: 2s,
      kill: same,
      before_call: rename,
      file: "snap/*.tmp",
      within: 8s,
      heal_after: 200ms,
    }
