# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: avalanche-drill-growth
title: "Drill: the objectives allow hardly any disk or CPU usage"
system: avalanche
nodes: 20
host_nodes: 5

load: { script: avalanche/transactions.ts, rate: 5/s, duration: 30s, deadline: 10s, history: false }
settle: 10s

objectives: { time_to_limit: 100000h, processors: 0.1% }

criteria:
  - { alert: AvalancheProcessorsBusy, expect: firing }
  - { alert: AvalancheResourceGrowing, expect: firing, stretch: 10 }
  - { alert: others, not_judged: a drill is about its own alerts }
