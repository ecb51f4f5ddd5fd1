# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: messages-drill-lost
title: "Drill: every tenth message is acknowledged and dropped"
system: lines
judge: safety
parameters: { defect: lost-append }

load: { workload: log, send_to: leader, rate: 40/s, duration: 5s }
settle: 8s

criteria:
  - { alert: MessageLost, expect: firing }
