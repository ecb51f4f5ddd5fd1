# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
version: 2
id: etcd-drill-all-paused
title: "Drill: all members are paused"
system: etcd
nodes: 3

load: { script: steady.ts, profile: steady, rate: 80/s, duration: 39s, deadline: 2s }
settle: 12s

objectives: { availability: 99.9%, recovery: 30s }

faults:
  - { name: all-sleep, at: 5s, pause: all, heal_after: 31s }

criteria:
  - { alert: EtcdMetricsMissing, expect: firing, during: all-sleep }
  - { alert: others, not_judged: a drill is about its own alerts }
