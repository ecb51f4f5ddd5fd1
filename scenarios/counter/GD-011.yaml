# yaml-language-server: $schema=../scenario.schema.json
# Nodes and the NATS server are killed under load.
# Clients repeat what failed until their deadline.
version: 2
id: GD-011
title: "Nodes and NATS are killed under load"
system: counter
nodes: 3

load: { script: counter/steady.ts, profile: steady, rate: 100/s, duration: 65s }
settle: 10s

objectives:
  availability: 99.9%
  recovery: 15s

faults:
  - { name: nodes-die, at: 8s, every: 12s, count: 3, kill: any, heal_after: 4s }
  - { name: nats-dies, at: 45s, every: 10s, count: 2, kill: nats, heal_after: 1500ms }

criteria:
  - { alert: TargetMissing, expect: silent, outside: faults }
