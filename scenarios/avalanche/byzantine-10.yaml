# yaml-language-server: $schema=../scenario.schema.json

version: 2
id: avalanche-byzantine-10
title: "10 % of the processes reject everything and sign contradictory statements"
system: avalanche
nodes: 50
host_nodes: 5
cores: 4

load: { script: avalanche/double_spends.ts, profile: steady, rate: 20/s, duration: 50s, deadline: 20s }
settle: 20s

objectives:
  availability: 99.9%
  finality_p95: 3s
  recovery: 30s

faults:
  - { name: rejects, at: 10s, misbehave: 10%, as: votes_reject, heal_after: 30s }
  - { name: equivocates, at: 10s, misbehave: 10%, as: checkpoints_equivocate, heal_after: 30s }

criteria:
  - { alert: AvalancheEquivocation, expect: firing, during: equivocates }

# Latency is compared with the time before the attack.
ci:
  cores: 2
  load: { rate: 5/s, of_peak_max: 50%, duration: 44s }
  settle: 10s
  objectives: { finality_p95: 7.5s }
  faults:
    - { name: rejects, at: 16s, heal_after: 23s, objectives: { finality_p95: 2x + 1s } }
    - { name: equivocates, at: 16s, heal_after: 23s }
