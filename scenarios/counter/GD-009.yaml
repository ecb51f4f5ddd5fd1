# yaml-language-server: $schema=../scenario.schema.json
# A node is cut off from NATS. Then every link stalls, as if packets were lost. `as-root/GD-009` loses real packets, which needs network namespaces.
version: 2
id: GD-009
title: "A node is cut off, and connections stall"
system: counter
nodes: 3

load: { script: counter/steady.ts, profile: steady, rate: 80/s, duration: 50s }
settle: 10s

objectives:
  availability: 99.9%
  recovery: 15s

faults:
  - { name: cut-off, at: 5s, partition: node:1, heal_after: 12s }
  - { name: stalls, at: 32s, stall: all, probability: 10%, heal_after: 10s }

criteria:
  # The node that is cut off is behind, and says so.
  - { alert: CounterLagging, expect: firing, during: cut-off }
  - { alert: CounterOperationsWaiting, expect: silent, outside: faults }
