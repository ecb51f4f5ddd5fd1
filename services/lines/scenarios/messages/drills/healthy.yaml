# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: messages-drill-healthy
title: "Drill: a correct log, every alert is silent"
system: lines
judge: safety

load: { workload: log, send_to: leader, rate: 40/s, duration: 8s }

criteria:
  - { alert: TwoLeaders, expect: silent }
