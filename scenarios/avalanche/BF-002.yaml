# yaml-language-server: $schema=../scenario.schema.json
# In polls they reject everything. In checkpoints they send nothing. With 34 finality halts safely. The report shows the latency at each
# share.
version: 2
id: BF-002
title: "Always reject: 10, 20, 30, 33 and 34 of 100 nodes"
system: avalanche
nodes: 100
host_nodes: 50

load: { script: avalanche/transactions.ts, rate: 20/s, duration: 17m, deadline: 10s }
settle: 10s

objectives: { recovery: 30s }

faults:
  - { name: polls-10-nodes, at: 1m, misbehave: all, as: votes_reject, share: 10%, heal_after: 2m }
  - { name: checkpoints-10-nodes, at: 1m, misbehave: all, as: checkpoints_withhold, share: 10%, heal_after: 2m }
  - { name: polls-20-nodes, at: 4m, misbehave: all, as: votes_reject, share: 20%, heal_after: 2m }
  - { name: checkpoints-20-nodes, at: 4m, misbehave: all, as: checkpoints_withhold, share: 20%, heal_after: 2m }
  - { name: polls-30-nodes, at: 7m, misbehave: all, as: votes_reject, share: 30%, heal_after: 2m }
  - { name: checkpoints-30-nodes, at: 7m, misbehave: all, as: checkpoints_withhold, share: 30%, heal_after: 2m }
  - { name: polls-33-nodes, at: 10m, misbehave: all, as: votes_reject, share: 33%, heal_after: 2m }
  - { name: checkpoints-33-nodes, at: 10m, misbehave: all, as: checkpoints_withhold, share: 33%, heal_after: 2m }
  - { name: polls-34-nodes, at: 13m, misbehave: all, as: votes_reject, share: 34%, heal_after: 2m }
  - { name: checkpoints-34-nodes, at: 13m, misbehave: all, as: checkpoints_withhold, share: 34%, heal_after: 2m }

criteria:
  - { alert: AvalancheFinalityStalled, expect: firing, during: checkpoints-34-nodes }
  # Transactions pile up during the halt, until processes refuse further ones.
  - { alert: AvalancheOverloaded, expect: silent, outside: faults }

# AvalancheFinalityStalled needs 22 s, so the shorter phases show only latency.
ci:
  load: { rate: 5/s, duration: 102s }
  faults:
    - { name: polls-10-nodes, at: 10s, heal_after: 6s }
    - { name: checkpoints-10-nodes, at: 10s, heal_after: 6s }
    - { name: polls-20-nodes, at: 18s, heal_after: 6s }
    - { name: checkpoints-20-nodes, at: 18s, heal_after: 6s }
    - { name: polls-30-nodes, at: 26s, heal_after: 6s }
    - { name: checkpoints-30-nodes, at: 26s, heal_after: 6s }
    - { name: polls-33-nodes, at: 34s, heal_after: 26s }
    - { name: checkpoints-33-nodes, at: 34s, heal_after: 26s }
    - { name: polls-34-nodes, at: 62s, heal_after: 28s }
    - { name: checkpoints-34-nodes, at: 62s, heal_after: 28s }
