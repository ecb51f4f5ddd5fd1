# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: messages-drill-diverged
title: "Drill: the follower leaves out every tenth message"
system: lines
judge: safety
parameters: { defect: diverged }

load: { workload: log, send_to: leader, rate: 40/s, duration: 5s }
settle: 8s

criteria:
  - { alert: LogsDisagree, expect: firing }
