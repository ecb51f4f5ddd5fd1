# yaml-language-server: $schema=../scenario.schema.json
# "33 %" can be read in two ways. 33 of 100 are fewer than a third: the other 67 make a quorum, if all of them vote. 34 are more: there is none.
# Clients that wait only for `accepted` notice neither fault, and the halt is safe.
version: 2
id: avalanche-one-third
title: "33 % of the processes withhold their votes, and finality continues; with 34 % it halts safely"
system: avalanche
nodes: 100
host_nodes: 1

load: { script: avalanche/transactions.ts, profile: steady, rate: 11/s, duration: 95s, deadline: 10s }
settle: 20s

objectives:
  availability: 99%
  recovery: 30s

faults:
  - { name: fewer-than-a-third, at: 5s, misbehave: 33%, as: checkpoints_withhold, heal_after: 35s }
  - { name: more-than-a-third, at: 45s, misbehave: 34%, as: checkpoints_withhold, heal_after: 35s }

criteria:
  # Finality stalls during the second fault, and at no other time.
  - { alert: AvalancheFinalityStalled, expect: firing, during: more-than-a-third }

# Twelve processes, of which 3 and 4 withhold: the second is a third.
ci:
  nodes: 12
