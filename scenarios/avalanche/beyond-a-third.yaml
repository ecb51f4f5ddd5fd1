# yaml-language-server: $schema=../scenario.schema.json
# The hostile nodes sign one checkpoint for half of the nodes and another for the rest. Both are certified, and nodes that see both keep the evidence and stop.
version: 2
id: avalanche-beyond-a-third
title: "60 of 100 nodes sign two different checkpoints"
system: avalanche
nodes: 100
host_nodes: 50

load: { script: avalanche/transactions.ts, rate: 5/s, duration: 60s, deadline: 10s }
settle: 10s

objectives: { recovery: 30s }

faults:
  - { name: two-faces, at: 6s, misbehave: all, as: checkpoints_equivocate, share: 60%, heal_after: 45s }

criteria:
  - { alert: AvalancheEquivocation, expect: firing, during: two-faces }
  - { alert: AvalancheConflictingFinality, expect: firing, during: two-faces }
  - { alert: others, not_judged: after two certificates for one height nothing is promised }
