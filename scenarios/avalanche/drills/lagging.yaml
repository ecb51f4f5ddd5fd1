# yaml-language-server: $schema=../../scenario.schema.json
# Nodes that answer too late count as missing. The others go on.
version: 2
id: avalanche-drill-lagging
title: "Drill: the CPU of one process is too slow"
system: avalanche
nodes: 40
host_nodes: 10

load: { script: avalanche/transactions.ts, profile: steady, rate: 20/s, duration: 40s, deadline: 10s, history: false }
settle: 15s

objectives: { recovery: 30s }

faults:
  - { name: slow-processor, at: 5s, misbehave: node:1, as: dawdle, heal_after: 22s }

criteria:
  - { alert: AvalancheLagging, expect: firing, during: slow-processor }
  - { alert: AvalancheFinalityStalled, expect: silent }
  - { alert: others, not_judged: a drill is about its own alerts }
