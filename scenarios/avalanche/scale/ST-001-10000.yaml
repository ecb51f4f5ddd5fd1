# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: scale-ST-001-10000
title: "The load on 10,000 nodes rises to twice what they can take"
system: avalanche
nodes: 10000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/overload.ts, profile: breakpoint, rate: 1200/s, duration: 50s, deadline: 5s, history: false }
settle: 10s

objectives: { processors: 90%, goodput: 80% }

criteria:
  - { alert: AvalancheProcessorsBusy, expect: firing }
  - { alert: AvalancheOverloaded, expect: firing }
  - { alert: CheckersMissing, not_judged: no history is recorded }
  - { alert: AcknowledgedWriteLost, not_judged: no history is recorded }
