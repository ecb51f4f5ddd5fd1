# yaml-language-server: $schema=../../scenario.schema.json
# The objective is higher than the load, so the alert must fire.
version: 2
id: graph-drill-little-load
title: "Drill: throughput is below the objective"
system: graph
nodes: 3

load: { script: graph/steady.ts, profile: steady, rate: 20/s, duration: 30s }

objectives:
  throughput: 50/s

criteria:
  - { alert: GraphThroughputLow, expect: firing }
  - { alert: others, not_judged: a drill is about its own alerts }
