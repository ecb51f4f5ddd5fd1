# yaml-language-server: $schema=../scenario.schema.json
# The run measures its peak first. The report of the ramp says where throughput stops following the load, and why.
# k6 has a core of its own: beside the nodes on two cores, it falls behind at the end of the ramp.
version: 2
id: LT-002
title: "Peak throughput: a ramp to one and a half times the peak"
system: avalanche
nodes: 150
host_nodes: 50

load:
  {
    script: avalanche/overload.ts,
    profile: breakpoint,
    rate: 200/s,
    of_peak: 150%,
    own_core: true,
    duration: 60s,
    deadline: 2s,
  }
settle: 10s

objectives: { refusal_p95: 500ms }

criteria:
  - { alert: AvalancheOverloaded, expect: firing }

ci:
  load: { duration: 45s }
