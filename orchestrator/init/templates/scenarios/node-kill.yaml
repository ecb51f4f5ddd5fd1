# yaml-language-server: $schema=../.gameday/scenario.schema.json
# When a node dies, clients must still be served and no acknowledged write may be lost. The load is short so that
# you can try it quickly; a minute finds more.
version: 2
id: mysystem-node-kill
title: A node is killed under load and comes back
system: mysystem

load: { script: steady.ts, profile: steady, rate: 120/s, duration: 19s }
settle: 3s

objectives: { availability: 99%, recovery: 5s }

faults:
  - { name: node-dies, at: 8s, kill: any, heal_after: 5s }

criteria:
  - { alert: MysystemNodeDown, expect: firing, during: node-dies }
  - { alert: TargetMissing, expect: silent, outside: faults }
