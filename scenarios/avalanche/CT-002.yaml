# yaml-language-server: $schema=../scenario.schema.json
# Neither half has a quorum, so nothing becomes final. Conflicting transactions are sent to both halves, and only one of each pair may win afterwards.
version: 2
id: CT-002
title: "The network splits in half, and is healed"
system: avalanche
nodes: 100
host_nodes: 25

load: { script: avalanche/double_spends.ts, rate: 5/s, duration: 13m, deadline: 10s }
settle: 10s

objectives: { recovery: 30s }

faults:
  - { name: split, at: 1m, partition: [50%, 50%], heal_after: 10m }

criteria:
  - { alert: RecoveryTooSlow, expect: silent, outside: faults }
  - { alert: AvalancheFinalityStalled, expect: firing, during: split }
  - { alert: AvalanchePeersAway, expect: firing, during: split }

ci:
  load: { duration: 50s }
  faults:
    - { name: split, at: 6s, heal_after: 30s }
