# yaml-language-server: $schema=../scenario.schema.json
# In polls the hostile nodes all vote alike. In checkpoints they sign one thing for half of the nodes and another for the rest. Beyond a third two
# checkpoints can be certified, and nodes that see both stop. At 34 % that needs exactly 33 honest nodes on each side, which this attack
# does not arrange; beyond-a-third.yaml has 60.
version: 2
id: BF-004
title: "Collusion: 10, 20, 30, 33 and 34 % of the processes"
system: avalanche
nodes: 100
host_nodes: 1
cores: 32

load: { script: avalanche/double_spends.ts, rate: 20/s, duration: 17m, deadline: 10s }
settle: 10s

objectives: { availability: 99.9%, finality_p95: 3s, recovery: 30s }

faults:
  - {
      name: polls-10-nodes,
      at: 1m,
      misbehave: 10%,
      as: votes_collude,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 3s },
    }
  - { name: checkpoints-10-nodes, at: 1m, misbehave: 10%, as: checkpoints_equivocate, heal_after: 2m }
  - {
      name: polls-20-nodes,
      at: 4m,
      misbehave: 20%,
      as: votes_collude,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 5s },
    }
  - { name: checkpoints-20-nodes, at: 4m, misbehave: 20%, as: checkpoints_equivocate, heal_after: 2m }
  - {
      name: polls-30-nodes,
      at: 7m,
      misbehave: 30%,
      as: votes_collude,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 7.5s },
    }
  - { name: checkpoints-30-nodes, at: 7m, misbehave: 30%, as: checkpoints_equivocate, heal_after: 2m }
  - {
      name: polls-33-nodes,
      at: 10m,
      misbehave: 33%,
      as: votes_collude,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 7.5s },
    }
  - { name: checkpoints-33-nodes, at: 10m, misbehave: 33%, as: checkpoints_equivocate, heal_after: 2m }
  - {
      name: polls-34-nodes,
      at: 13m,
      misbehave: 34%,
      as: votes_collude,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 10s },
    }
  - { name: checkpoints-34-nodes, at: 13m, misbehave: 34%, as: checkpoints_equivocate, heal_after: 2m }

criteria:
  - { alert: AvalancheEquivocation, expect: firing, during: checkpoints-10-nodes }

# Twelve processes, of which 1, 2, 3, 3 and 4 are hostile: the last is a third. 30 and 33 % are the same here, and run together.
# Latency is compared with the time before the first attack.
ci:
  nodes: 12
  cores: 2
  load: { rate: 3/s, of_peak_max: 50%, duration: 116s }
  objectives: { finality_p95: 7.5s }
  faults:
    - { name: polls-10-nodes, at: 16s, heal_after: 23s, objectives: { finality_p95: 2x + 1s } }
    - { name: checkpoints-10-nodes, at: 16s, heal_after: 23s }
    - { name: polls-20-nodes, at: 40s, heal_after: 23s, objectives: { finality_p95: 2x + 3s } }
    - { name: checkpoints-20-nodes, at: 40s, heal_after: 23s }
    - { name: polls-30-nodes, at: 64s, heal_after: 23s, objectives: { finality_p95: 2x + 3s } }
    - { name: checkpoints-30-nodes, at: 64s, heal_after: 23s }
    - { name: polls-33-nodes, at: 64s, heal_after: 23s, objectives: { finality_p95: 2x + 3s } }
    - { name: checkpoints-33-nodes, at: 64s, heal_after: 23s }
    # Up to four leaders in a row are hostile. Their views time out after 8 s in all, on any machine.
    - { name: polls-34-nodes, at: 88s, heal_after: 23s, objectives: { finality_p95: 2x + 7s } }
    - { name: checkpoints-34-nodes, at: 88s, heal_after: 23s }
