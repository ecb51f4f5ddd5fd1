# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
# A shorter load could not tell the growth of memory from a warm-up.
version: 2
id: growth-drill-healthy
title: "Drill: nothing leaks, every alert is silent"
system: lines

load: { workload: log, send_to: leader, rate: 20/s, duration: 150s }

objectives: { time_to_limit: 24h }

criteria:
  - { alert: ResourceRunningOut, expect: silent }
