# yaml-language-server: $schema=../scenario.schema.json
# The run measures its peak first. A fixed rate would overload one machine, but not another.
version: 2
id: ST-003
title: "A burst of twice the peak"
system: avalanche
nodes: 150
host_nodes: 50

load:
  {
    script: avalanche/overload.ts,
    profile: spike,
    rate: 300/s,
    of_peak: 200%,
    own_core: true,
    duration: 60s,
    deadline: 2s,
  }
settle: 10s

objectives: { goodput: 80%, refusal_p95: 500ms }

criteria:
  - { alert: AvalancheOverloaded, expect: firing }

# On two cores the nodes share one, so both figures vary more. A refusal still has to come within half of the deadline.
ci:
  objectives: { goodput: 65%, refusal_p95: 1s }
