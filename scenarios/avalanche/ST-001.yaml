# yaml-language-server: $schema=../scenario.schema.json
# The run measures its peak first, and holds twice that for 20 s. Goodput is compared with that peak, at the present speed of the machine.
# k6 has a core of its own, since on two cores it needs most of one.
# With 16 GB of memory, one k6 process holds the transactions for a peak of 5,300 a second; beyond that, shorten the load.
version: 2
id: ST-001
title: "Twice the peak, at 95 % CPU usage"
system: avalanche
nodes: 150
host_nodes: 50

load:
  {
    script: avalanche/overload.ts,
    profile: load,
    rate: 300/s,
    of_peak: 200%,
    own_core: true,
    duration: 25s,
    deadline: 2s,
  }
# AvalancheGoodputLow is judged only in a run of a minute.
settle: 40s

objectives: { processors: 95%, goodput: 80%, refusal_p95: 500ms }

criteria:
  - { alert: AvalancheProcessorsBusy, expect: firing }
  - { alert: AvalancheOverloaded, expect: firing }

# On two cores the nodes share one, so both figures vary more. A refusal still has to come within half of the deadline.
ci:
  objectives: { goodput: 65%, refusal_p95: 1s }
