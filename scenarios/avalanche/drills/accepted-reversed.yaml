# yaml-language-server: $schema=../../scenario.schema.json
# Each conflicting transaction is accepted where it was submitted, and only one can become final. When all nodes lie, both are confirmed, too.
version: 2
id: avalanche-drill-accepted-reversed
title: "Drill: 80 % of the nodes, and then all, vote for both of two conflicting transactions"
system: avalanche
nodes: 20
host_nodes: 5

load: { script: avalanche/double_spends.ts, profile: steady, rate: 6/s, duration: 30s, deadline: 10s, history: false }
settle: 12s

objectives: { recovery: 30s }

faults:
  - { name: yes-men, at: 5s, misbehave: all, as: votes_accept, share: 80%, heal_after: 10s }
  - { name: all-yes-men, at: 18s, misbehave: all, as: votes_accept, heal_after: 10s }

criteria:
  - { alert: AvalancheAcceptedReversed, expect: firing, during: yes-men }
  - { alert: AvalancheConfirmedReversed, expect: firing, during: all-yes-men }
  - { alert: others, not_judged: a drill is about its own alerts }
