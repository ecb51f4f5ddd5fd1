# yaml-language-server: $schema=../../scenario.schema.json
# ../BF-003.yaml with 1,000 nodes in 100 processes.
version: 2
id: scale-BF-003
title: "Always accept: 10, 20, 30, 33 and 34 % of the processes"
system: avalanche
nodes: 1000
host_nodes: 10
simulator: { network: region }

load: { script: avalanche/double_spends.ts, rate: 20/s, duration: 435s, deadline: 10s }
settle: 10s

objectives: { availability: 99.9%, finality_p95: 5s, recovery: 30s }

faults:
  - {
      name: polls-10,
      at: 25s,
      misbehave: 10%,
      as: votes_accept,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 5s },
    }
  - {
      name: polls-20,
      at: 105s,
      misbehave: 20%,
      as: votes_accept,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 7.5s },
    }
  - {
      name: polls-30,
      at: 185s,
      misbehave: 30%,
      as: votes_accept,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 10s },
    }
  - {
      name: polls-33,
      at: 265s,
      misbehave: 33%,
      as: votes_accept,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 10s },
    }
  - {
      name: polls-34,
      at: 345s,
      misbehave: 34%,
      as: votes_accept,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 10s },
    }

criteria:
  - { alert: AvalancheFinalityStalled, expect: silent }
