# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
# The objective is so long because some machines allow a process a billion descriptors.
version: 2
id: growth-drill-leak
title: "Drill: each change leaves a file open"
system: lines
parameters: { defect: descriptor-leak }

load: { workload: log, send_to: leader, rate: 20/s, duration: 40s }

objectives: { time_to_limit: 100000h }

criteria:
  - { alert: ResourceRunningOut, expect: firing }
  - { alert: others, not_judged: a drill is about its own alerts }
