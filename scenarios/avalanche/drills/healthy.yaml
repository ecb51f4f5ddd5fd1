# yaml-language-server: $schema=../../scenario.schema.json
# The healthy run that the drills of QR-Avalanche are compared with: every alert is silent, and each could have fired. The load spends inputs twice, which is not a fault.
version: 2
id: avalanche-drill-healthy
title: "Drill: nothing is wrong, every alert is silent"
system: avalanche
nodes: 20
host_nodes: 5

load: { script: avalanche/double_spends.ts, profile: steady, rate: 5/s, duration: 55s, deadline: 10s }

objectives:
  acceptance_p95: 1s
  confirmation_p95: 3s # of two rivals, the winner is confirmed only when it is final
  finality_p95: 3s
  goodput: 80%
  refusal_p95: 500ms
  processors: 100%
  time_to_limit: 1m

criteria:
  - { alert: AvalancheResourceGrowing, expect: silent, stretch: 10 }
  - { alert: ResourceRunningOut, not_judged: its healthy run is growth/drills/healthy }
