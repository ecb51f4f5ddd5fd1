# yaml-language-server: $schema=../scenario.schema.json
# The delays steer who hears which of two rivals first, and whose reports reach a leader. Processes 0 to 5 hear one, and 6 to 9 the other;
# 1 to 3 are so far away that checkpoints are made without them. With the votes of three hostile processes the first is accepted, and the
# second becomes final. With one hostile process nothing is reversed.
version: 2
id: avalanche-steered
title: "With 30 % hostile and steered delivery, accepted is reversed, and confirmed and final are not"
system: avalanche
nodes: 100
host_nodes: 10

load: { script: avalanche/double_spends.ts, rate: 6/s, duration: 60s, deadline: 15s }
settle: 10s

objectives: { availability: 99.9%, finality_p95: 5s }

faults:
  - {
      name: two-sides,
      at: 5s,
      latency: [[node:0, node:1, node:2, node:3, node:4, node:5], [node:6, node:7, node:8, node:9]],
      delay: 50ms,
      heal_after: 50s,
    }
  - {
      name: late-reports,
      at: 5s,
      latency: [[node:1, node:2, node:3], [node:0, node:4, node:5, node:6, node:7, node:8, node:9]],
      delay: 120ms,
      heal_after: 50s,
    }
  - { name: a-tenth, at: 5s, misbehave: node:7, as: votes_accept, heal_after: 50s }
  - { name: a-fifth, at: 25s, misbehave: node:8, as: votes_accept, heal_after: 30s }
  - { name: three-tenths, at: 25s, misbehave: node:9, as: votes_accept, heal_after: 30s }

criteria:
  - { alert: AvalancheAcceptedReversed, expect: firing, during: three-tenths }
  - { alert: AvalancheConfirmedReversed, expect: silent }
  - { alert: AvalancheConflictingFinality, expect: silent }
  - { alert: AvalancheDoubleSpend, expect: silent }
