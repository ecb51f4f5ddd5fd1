# yaml-language-server: $schema=../scenario.schema.json
# The report says where throughput stops following the load, and why. If it never does, AvalancheOverloaded stays silent and the run fails:
# raise the rate.
version: 2
id: LT-002
title: "Peak throughput: from 10 to 1,000 transactions a second"
system: avalanche
nodes: 150
host_nodes: 50

load: { script: avalanche/overload.ts, profile: breakpoint, rate: 100/s, duration: 3m, deadline: 2s }
settle: 10s

objectives: { refusal_p95: 500ms }

criteria:
  - { alert: AvalancheOverloaded, expect: firing }

ci:
  load: { rate: 60/s, duration: 50s }
