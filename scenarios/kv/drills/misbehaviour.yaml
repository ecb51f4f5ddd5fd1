# yaml-language-server: $schema=../../scenario.schema.json
# Each rule that a node breaks has its own alert. All are broken at once; later the nodes stop comparing their states.
version: 2
id: kv-drill-misbehaviour
title: "Drill: nodes break the rules of their protocol"
system: kv
nodes: 3

load: { script: kv/steady.ts, profile: steady, rate: 80/s, duration: 35s }
settle: 14s

objectives: { availability: 90%, recovery: 30s } # lenient: this drill is not about availability

faults:
  - { name: forgets, at: 4s, misbehave: all, as: forget-idempotency, heal_after: 5s }
  - { name: hurries, at: 4s, misbehave: all, as: acknowledge-early, heal_after: 5s }
  - { name: skips, at: 4s, misbehave: node:2, as: skip-apply, heal_after: 5s }
  - { name: hides, at: 4s, misbehave: node:0, as: unaudited, heal_after: 5s }
  - { name: mute, at: 11s, misbehave: all, as: mute-checkpoints, heal_after: 23s }

criteria:
  - { alert: WriteDuplicated, expect: firing, during: forgets }
  - { alert: KvAcknowledgedBeforeSync, expect: firing, during: hurries }
  - { alert: KvDiverged, expect: firing, during: skips }
  - { alert: KvAcknowledgedUnaudited, expect: firing, during: hides }
  - { alert: KvDivergenceUnchecked, expect: firing, during: mute }
  - { alert: others, not_judged: a drill is about its own alerts }
