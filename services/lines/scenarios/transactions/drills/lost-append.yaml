# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: transactions-drill-lost-append
title: "Drill: transactions do not read their own appends"
system: lines
judge: safety
parameters: { defect: lost-append }

load: { workload: list-append, send_to: leader, concurrency: 8, duration: 5s }
settle: 8s

criteria:
  - { alert: OwnCheckerFailed, expect: firing }
  - { alert: IsolationViolated, expect: firing }
