# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower installs a snapshot while nothing is written, and then loses power.
version: 2
id: store-p03
title: The planted bug p03 shows
system: store
parameters: { bug: p03 }
judge: safety
settle: 2s

load: { workload: set, concurrency: 16, rate: 100/s, duration: 24s, idle: [{ at: 12s, for: 10s }] }

faults:
  - { name: away, at: 1s, kill: follower, heal_after: 12s }
  - {
      name: blackout,
      after: away,
      when: { log: installed the },
      wait: 500ms,
      within: 19s,
      power_failure: same,
      heal_after: 200ms,
    }
