# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: messages-drill-two-leaders
title: "Drill: a follower is promoted beside its leader"
system: lines
judge: safety

load: { workload: log, send_to: leader, rate: 40/s, duration: 16s }

faults:
  - { name: split, at: 1s, operate: follower, as: promote, heal_after: 13s }
  - { name: old-leader-dies, after: split, wait: 12s, kill: node:0, heal_after: never }

criteria:
  - { alert: TwoLeaders, expect: firing, during: split }
