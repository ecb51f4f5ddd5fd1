# yaml-language-server: $schema=../scenario.schema.json
version: 2
id: ST-003
title: "A burst of 1,000 transactions a second"
system: avalanche
nodes: 150
host_nodes: 50

load: { script: avalanche/overload.ts, profile: spike, rate: 200/s, duration: 3m, deadline: 2s }
settle: 10s

objectives: { goodput: 80%, refusal_p95: 500ms }

criteria:
  - { alert: AvalancheOverloaded, expect: firing }

ci:
  load: { rate: 120/s, duration: 60s }
