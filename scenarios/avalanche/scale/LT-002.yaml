# yaml-language-server: $schema=../../scenario.schema.json
# `gameday scale` spreads the nodes over 25 and 50 processes.
version: 2
id: scale-LT-002
title: "Peak throughput, by a ramp"
system: avalanche
nodes: 1000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/overload.ts, profile: breakpoint, rate: 1600/s, duration: 60s, deadline: 5s, history: false }
settle: 10s

criteria:
  - { alert: AvalancheOverloaded, expect: firing }
  - { alert: CheckersMissing, not_judged: no history is recorded }
  - { alert: AcknowledgedWriteLost, not_judged: no history is recorded }

ci:
  load: { duration: 30s }
