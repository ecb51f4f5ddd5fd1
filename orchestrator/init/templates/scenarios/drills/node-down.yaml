# yaml-language-server: $schema=../../.gameday/scenario.schema.json
version: 2
id: mysystem-drill-node-down
title: "Drill: a node is down"
system: mysystem

load: { script: steady.ts, profile: steady, rate: 50/s, duration: 8s }
settle: 2s

faults:
  - { name: node-dies, at: 1s, kill: any, heal_after: 5s }

criteria:
  - { alert: MysystemNodeDown, expect: firing, during: node-dies }
  - { alert: others, not_judged: a drill is about its own alerts }
