# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# The power fails soon after a snapshot.
version: 2
id: store-p02
title: The planted bug p02 shows
system: store
parameters: { bug: p02 }
judge: safety
settle: 2s

load: { workload: set, concurrency: 16, rate: 100/s, duration: 16s }

faults:
  - {
      name: blackout,
      at: 1s,
      when: { log: deleted segment },
      wait: 300ms,
      within: 14s,
      power_failure: same,
      heal_after: 200ms,
    }
