# yaml-language-server: $schema=../../scenario.schema.json
# The scaled mode does not follow a fork, so it ends below a third. ../beyond-a-third.yaml shows one.
version: 2
id: scale-BF-004
title: "Collusion: 10, 20, 30 and 33 % of the processes"
system: avalanche
nodes: 1000
host_nodes: 10
simulator: { network: region }

load: { script: avalanche/double_spends.ts, rate: 20/s, duration: 355s, deadline: 30s }
settle: 10s

objectives: { availability: 99.9%, finality_p95: 5s, recovery: 30s }

faults:
  - {
      name: polls-10,
      at: 25s,
      misbehave: 10%,
      as: votes_collude,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 5s },
    }
  - { name: checkpoints-10, at: 25s, misbehave: 10%, as: checkpoints_equivocate, heal_after: 50s }
  - {
      name: polls-20,
      at: 105s,
      misbehave: 20%,
      as: votes_collude,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 7.5s },
    }
  - { name: checkpoints-20, at: 105s, misbehave: 20%, as: checkpoints_equivocate, heal_after: 50s }
  - {
      name: polls-30,
      at: 185s,
      misbehave: 30%,
      as: votes_collude,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 10s },
    }
  - { name: checkpoints-30, at: 185s, misbehave: 30%, as: checkpoints_equivocate, heal_after: 50s }
  - {
      name: polls-33,
      at: 265s,
      misbehave: 33%,
      as: votes_collude,
      heal_after: 50s,
      objectives: { availability: 99.9%, finality_p95: 10s },
    }
  - { name: checkpoints-33, at: 265s, misbehave: 33%, as: checkpoints_equivocate, heal_after: 50s }

criteria:
  - { alert: AvalancheEquivocation, expect: firing, during: checkpoints-10 }
