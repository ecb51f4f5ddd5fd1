# yaml-language-server: $schema=../scenario.schema.json
# Shows that clients and checkers notice nodes that lose what they acknowledged, and count again what was repeated. The alerts are shared; kv has drills for them, too.
version: 2
id: counter-broken-promises
title: "Acknowledged increments are lost, repeated ones count twice"
system: counter
nodes: 3

load: { script: counter/steady.ts, profile: steady, rate: 80/s, duration: 14s }

settle: 6s

objectives: { availability: 90%, recovery: 30s }

faults:
  - { name: loses, at: 3s, misbehave: node:1, as: lose-increments, heal_after: 7s }
  - { name: forgets, at: 3s, misbehave: node:2, as: forget-idempotency, heal_after: 7s }

criteria:
  - { alert: StaleRead, expect: firing, during: loses }
  - { alert: AcknowledgedWriteLost, expect: firing, during: loses }
  - { alert: WriteDuplicated, expect: firing, during: forgets }
  - { alert: others, not_judged: broken promises have many consequences }
