# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: scale-ST-001-1000
title: "The load on 1,000 nodes rises to twice what they can take"
system: avalanche
nodes: 1000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/overload.ts, profile: breakpoint, rate: 2000/s, duration: 60s, deadline: 5s, history: false }
settle: 10s

objectives: { processors: 90%, goodput: 80% }

criteria:
  - { alert: AvalancheProcessorsBusy, expect: firing }
  - { alert: AvalancheOverloaded, expect: firing }
  - { alert: CheckersMissing, not_judged: no history is recorded }
  - { alert: AcknowledgedWriteLost, not_judged: no history is recorded }
