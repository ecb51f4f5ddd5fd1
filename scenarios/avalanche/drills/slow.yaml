# yaml-language-server: $schema=../../scenario.schema.json
# Acceptance needs one round trip, which takes 800 ms here.
version: 2
id: avalanche-drill-slow
title: "Drill: the network between processes is slow"
system: avalanche
nodes: 20
host_nodes: 5

load: { script: avalanche/transactions.ts, profile: steady, rate: 10/s, duration: 45s, deadline: 10s, history: false }
settle: 18s

objectives: { acceptance_p95: 500ms, confirmation_p95: 500ms, finality_p95: 3s, recovery: 30s }

faults:
  - { name: far-away, at: 5s, latency: all, delay: 400ms, heal_after: 25s }

criteria:
  - { alert: AvalancheAcceptanceSlow, expect: firing, during: far-away }
  - { alert: AvalancheConfirmationSlow, expect: firing, during: far-away }
  - { alert: AvalancheFinalitySlow, expect: firing, during: far-away }
  - { alert: others, not_judged: a drill is about its own alerts }
