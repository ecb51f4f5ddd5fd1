# yaml-language-server: $schema=../../scenario.schema.json
# Neither half has a quorum. Conflicting transactions are sent to both halves, and only one of each pair may win afterwards.
version: 2
id: scale-CT-002
title: "The network splits in half for ten minutes"
system: avalanche
nodes: 1000
host_nodes: 20
simulator: { network: region, sample: 50% }

load: { script: avalanche/double_spends.ts, rate: 1/s, duration: 13m, deadline: 20s }
settle: 10s

objectives: { recovery: 30s }

faults:
  - { name: split, at: 1m, partition: [50%, 50%], heal_after: 10m }

criteria:
  - { alert: RecoveryTooSlow, expect: silent, outside: faults }
  - { alert: AvalancheFinalityStalled, expect: firing, during: split }
  - { alert: AvalanchePeersAway, expect: firing, during: split }
  # A process that catches up refuses clients.
  - { alert: AvalancheOverloaded, expect: silent, outside: faults }
