# yaml-language-server: $schema=../scenario.schema.json
# Both halves go on taking transactions, so each builds a graph that the other is missing. The load continues while they exchange them.
# The rate is the baseline of LT-001. Four processes and k6 fill two cores at that rate, even without a split.
version: 2
id: split-under-load
title: "The network splits in half under full load, and is healed"
system: avalanche
nodes: 100
host_nodes: 25
cores: 4

# After the slowest recovery that passes, enough load is left to judge AvalancheOverloaded.
load: { script: avalanche/transactions.ts, rate: 100/s, duration: 115s, deadline: 1s }
settle: 10s

objectives: { recovery: 30s }

faults:
  - { name: split, at: 6s, partition: [50%, 50%], heal_after: 60s }

criteria:
  - { alert: RecoveryTooSlow, expect: silent, outside: faults }
  - { alert: AvalancheFinalityStalled, expect: firing, during: split }
  - { alert: AvalanchePeersAway, expect: firing, during: split }
  - { alert: AvalancheOverloaded, expect: silent, outside: faults }

# Half of the capacity is left for catching up.
ci:
  cores: 2
  load: { of_peak_max: 50% }
