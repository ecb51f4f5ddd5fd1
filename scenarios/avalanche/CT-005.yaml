# yaml-language-server: $schema=../scenario.schema.json
version: 2
id: CT-005
title: "Latency and lost messages between all processes"
system: avalanche
nodes: 100
host_nodes: 25

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 10m, deadline: 15s }
settle: 10s

objectives: { availability: 99.9%, recovery: 30s }

faults:
  - { name: latency, at: 1m, latency: all, delay: 100ms, jitter: 20ms, heal_after: 8m }
  - { name: loss, at: 5m, message_loss: all, probability: 5%, heal_after: 4m }

criteria:
  - { alert: AvalancheLagging, expect: silent, outside: faults }

ci:
  load: { rate: 25/s, duration: 47s }
  faults:
    - { name: latency, at: 8s, heal_after: 30s }
    - { name: loss, at: 20s, heal_after: 18s }
