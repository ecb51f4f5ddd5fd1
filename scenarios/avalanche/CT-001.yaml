# yaml-language-server: $schema=../scenario.schema.json
version: 2
id: CT-001
title: "Ten random nodes are killed every five minutes"
system: avalanche
nodes: 100
host_nodes: 10

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 60m, segment: 5m, deadline: 15s }
settle: 10s

objectives: { availability: 99.9%, recovery: 30s }

faults:
  - { name: kills, at: 1m, every: 5m, count: 12, kill: any, heal_after: 1m }

criteria:
  - { alert: TargetMissing, expect: silent, outside: faults }
  - { alert: AvalanchePeersAway, expect: silent, outside: faults }
  - { alert: AvalancheLagging, expect: silent, outside: faults }
  # A process that catches up refuses clients.
  - { alert: AvalancheOverloaded, expect: silent, outside: faults }

ci:
  load: { rate: 10/s, of_peak_max: 25%, duration: 60s }
  faults:
    - { name: kills, at: 10s, every: 12s, count: 3, heal_after: 4s }
