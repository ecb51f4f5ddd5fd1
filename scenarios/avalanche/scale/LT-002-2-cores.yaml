# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: scale-LT-002-2-cores
title: "Peak throughput of ten processes with 2 cores each"
system: avalanche
nodes: 1000
host_nodes: 100
simulator: { network: region, cores: 2 }

load: { script: avalanche/overload.ts, profile: breakpoint, rate: 800/s, duration: 60s, deadline: 5s, history: false }
settle: 10s

criteria:
  - { alert: AvalancheOverloaded, expect: firing }
  - { alert: CheckersMissing, not_judged: no history is recorded }
  - { alert: AcknowledgedWriteLost, not_judged: no history is recorded }

ci:
  load: { duration: 30s }
