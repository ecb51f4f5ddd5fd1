# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
version: 2
id: etcd-drill-leader-moves
title: "Drill: the leadership is transferred repeatedly"
system: etcd
nodes: 3

load: { script: steady.ts, profile: steady, rate: 80/s, duration: 25s }
settle: 25s # the rule looks 20 s back, so it takes as long to resolve

objectives: { availability: 99.9%, recovery: 30s }

faults:
  - { name: handover, at: 4s, operate: any, as: move-leader, heal_after: 2s, every: 4s, count: 4 }

criteria:
  - { alert: EtcdLeaderFlapping, expect: firing, during: handover }
  - { alert: others, not_judged: a drill is about its own alerts }
