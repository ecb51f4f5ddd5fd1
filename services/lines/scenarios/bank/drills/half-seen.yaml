# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: bank-drill-half-seen
title: "Drill: others read between the debit and the credit of a transfer"
system: lines
judge: safety
parameters: { defect: no-isolation }

load: { workload: bank, send_to: leader, concurrency: 8, duration: 5s }
settle: 8s

criteria:
  - { alert: BalancesWrong, expect: firing }
