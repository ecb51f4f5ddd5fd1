# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: kv-drill-lost-writes
title: "Drill: one node acknowledges writes that it does not make, another skips some"
system: kv
nodes: 3

load: { script: kv/steady.ts, profile: steady, rate: 80/s, duration: 14s }
settle: 6s

objectives: { availability: 90%, recovery: 30s } # lenient: this drill is not about availability

faults:
  - { name: loses, at: 3s, misbehave: node:1, as: lose-writes, heal_after: 7s }
  - { name: skips, at: 3s, misbehave: node:2, as: skip-apply, heal_after: 7s }

criteria:
  - { alert: StaleRead, expect: firing, during: loses }
  - { alert: NotLinearizable, expect: firing, during: loses }
  - { alert: AcknowledgedWriteLost, expect: firing, during: loses }
  - { alert: StatesDiverged, expect: firing, during: skips }
  - { alert: others, not_judged: a drill is about its own alerts }
