# yaml-language-server: $schema=../.gameday/scenario.schema.json
# What clients were told has to be true when a node dies, and they have to be served meanwhile. So short that it is quickly tried:
# a minute shows more.
version: 2
id: mysystem-node-kill
title: A node is killed under load and comes back
system: mysystem

load: { script: steady.ts, profile: steady, rate: 120/s, duration: 15s }
settle: 3s

objectives: { availability: 99%, recovery: 5s }

faults:
  - { name: node-dies, at: 8s, kill: any, heal_after: 5s }

criteria:
  - { alert: MysystemNodeDown, expect: firing, during: node-dies }
  - { alert: TargetMissing, expect: silent, outside: faults }
