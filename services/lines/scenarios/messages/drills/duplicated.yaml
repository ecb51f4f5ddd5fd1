# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: messages-drill-duplicated
title: "Drill: every tenth message is stored twice"
system: lines
judge: safety
parameters: { defect: duplicate-append }

load: { workload: log, send_to: leader, rate: 40/s, duration: 5s }
settle: 8s

criteria:
  - { alert: MessageUnexpected, expect: firing }
