# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: transactions-drill-interleaved
title: "Drill: other transactions run between the steps of one"
system: lines
judge: safety
parameters: { defect: no-isolation }

load: { workload: list-append, send_to: leader, concurrency: 8, duration: 5s }
settle: 8s

criteria:
  - { alert: IsolationViolated, expect: firing }
