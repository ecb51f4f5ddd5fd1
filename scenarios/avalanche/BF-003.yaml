# yaml-language-server: $schema=../scenario.schema.json
# In polls the hostile nodes vote for everything. In checkpoints they are honest, so finality never halts.
version: 2
id: BF-003
title: "Always accept: 10, 20, 30, 33 and 34 % of the processes"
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
      as: votes_accept,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 3s },
    }
  - {
      name: polls-20-nodes,
      at: 4m,
      misbehave: 20%,
      as: votes_accept,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 5s },
    }
  - {
      name: polls-30-nodes,
      at: 7m,
      misbehave: 30%,
      as: votes_accept,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 7.5s },
    }
  - {
      name: polls-33-nodes,
      at: 10m,
      misbehave: 33%,
      as: votes_accept,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 7.5s },
    }
  - {
      name: polls-34-nodes,
      at: 13m,
      misbehave: 34%,
      as: votes_accept,
      heal_after: 2m,
      objectives: { availability: 99.9%, finality_p95: 7.5s },
    }

criteria:
  - { alert: AvalancheFinalityStalled, expect: silent }

# Twelve processes, of which 1, 2, 3, 3 and 4 are hostile: the last is a third. 30 and 33 % are the same here, and run together.
# Latency is compared with the time before the first attack.
ci:
  nodes: 12
  cores: 2
  load: { rate: 3/s, of_peak_max: 50%, duration: 116s }
  objectives: { finality_p95: 7.5s }
  faults:
    - { name: polls-10-nodes, at: 16s, heal_after: 23s, objectives: { finality_p95: 2x + 1s } }
    - { name: polls-20-nodes, at: 40s, heal_after: 23s, objectives: { finality_p95: 2x + 1s } }
    - { name: polls-30-nodes, at: 64s, heal_after: 23s, objectives: { finality_p95: 2x + 1s } }
    - { name: polls-33-nodes, at: 64s, heal_after: 23s, objectives: { finality_p95: 2x + 1s } }
    - { name: polls-34-nodes, at: 88s, heal_after: 23s, objectives: { finality_p95: 2x + 1s } }
