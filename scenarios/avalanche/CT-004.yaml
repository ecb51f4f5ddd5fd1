# yaml-language-server: $schema=../scenario.schema.json
# A process stands for a region.
version: 2
id: CT-004
title: "One of four regions is lost, and is back in under 30 s"
system: avalanche
nodes: 100
host_nodes: 25

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 10m, deadline: 20s }
settle: 10s

objectives: { availability: 99.9%, recovery: 30s }

faults:
  - { name: region-lost, at: 2m, kill: node:3, heal_after: 1m }

criteria:
  - { alert: TargetMissing, expect: firing, during: region-lost }
  - { alert: AvalanchePeersAway, expect: firing, during: region-lost }
  - { alert: AvalancheLagging, expect: silent, outside: faults }

ci:
  load: { rate: 25/s, duration: 45s }
  faults:
    - { name: region-lost, at: 6s, heal_after: 15s }
