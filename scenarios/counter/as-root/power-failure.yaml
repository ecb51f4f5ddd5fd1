# yaml-language-server: $schema=../../scenario.schema.json
# All nodes and all NATS servers lose power at once, twice, and their disks keep only what was synced.
# Clients repeat what failed until their deadline. No acknowledged write may be lost.
version: 2
id: counter-power-failure
title: "All nodes and NATS servers lose power"
system: counter
nodes: 3
groups: { nats: 3 }

# k6 prepares 300 clients. At a higher rate they would all be waiting before the deadline, and k6 would drop operations.
load: { script: counter/steady.ts, profile: steady, rate: 15/s, duration: 45s, deadline: 20s }
settle: 10s

objectives:
  availability: 99.9%
  recovery: 20s

faults:
  - { name: blackout, at: 10s, every: 18s, count: 2, power_failure: all, heal_after: 1s }

criteria:
  - { alert: AcknowledgedWriteLost, expect: silent }
  - { alert: TargetMissing, expect: silent, outside: faults }
  # NATS waits 4 to 9 s before it elects the stream's leader, and this alert is due after 5 s. `recovery` limits the outage.
  - { alert: CounterNatsAway, expect: silent, outside: faults }
