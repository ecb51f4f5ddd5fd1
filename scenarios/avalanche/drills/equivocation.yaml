# yaml-language-server: $schema=../../scenario.schema.json
# Equivocation by fewer than a third of the nodes is detected, and does no harm.
version: 2
id: avalanche-drill-equivocation
title: "Drill: 20 % of the nodes sign contradictory statements"
system: avalanche
nodes: 20
host_nodes: 5

load: { script: avalanche/transactions.ts, profile: steady, rate: 10/s, duration: 30s, deadline: 10s, history: false }
settle: 10s

objectives: { recovery: 30s }

faults:
  - { name: two-faces, at: 5s, misbehave: all, as: checkpoints_equivocate, share: 20%, heal_after: 20s }

criteria:
  - { alert: AvalancheEquivocation, expect: firing, during: two-faces }
  - { alert: AvalancheConflictingFinality, expect: silent }
  - { alert: others, not_judged: a drill is about its own alerts }
