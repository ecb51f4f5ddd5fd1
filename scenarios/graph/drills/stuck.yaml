# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: graph-drill-stuck
title: "Drill: one node never hands its changes to the others"
system: graph
nodes: 3
settle: 6s

load: { script: graph/steady.ts, profile: steady, rate: 40/s, duration: 10s }

objectives: { recovery: 30s }

faults:
  - { name: withholds, at: 4s, misbehave: node:1, as: withhold, heal_after: never }

criteria:
  - { alert: NotConverged, expect: firing, during: withholds }
  - { alert: others, not_judged: a drill is about its own alerts }
