# yaml-language-server: $schema=../scenario.schema.json
# A machine that is fast enough serves the whole burst. A slower one has to refuse quickly, and keep its goodput.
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
  - { alert: AvalancheOverloaded, not_judged: whether the burst is beyond the peak depends on the machine }

ci:
  load: { duration: 60s }
