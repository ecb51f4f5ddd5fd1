# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: messages-drill-reordered
title: "Drill: every tenth message is stored before older ones"
system: lines
judge: safety
parameters: { defect: reordered-log }

load: { workload: log, send_to: leader, rate: 40/s, duration: 5s }
settle: 8s

criteria:
  - { alert: MessageReordered, expect: firing }
