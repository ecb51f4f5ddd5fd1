# yaml-language-server: $schema=../../scenario.schema.json
# The objectives are so strict that every machine misses them.
version: 2
id: avalanche-drill-overload
title: "Drill: all processes become too slow for the load"
system: avalanche
nodes: 40
host_nodes: 40

load: { script: avalanche/overload.ts, rate: 80/s, duration: 60s, deadline: 5s, history: false }
settle: 10s

objectives: { goodput: 80%, refusal_p95: 1ms, recovery: 30s }

faults:
  - { name: slow-processors, at: 20s, misbehave: all, as: dawdle, heal_after: 30s }

criteria:
  - { alert: AvalancheOverloaded, expect: firing, during: slow-processors }
  - { alert: AvalancheGoodputLow, expect: firing, during: slow-processors }
  - { alert: AvalancheRefusalSlow, expect: firing, during: slow-processors }
  - { alert: others, not_judged: a drill is about its own alerts }
