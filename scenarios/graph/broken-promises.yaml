# yaml-language-server: $schema=../scenario.schema.json
# Shows that clients and checkers notice nodes that lose what they acknowledged, and copy wrongly. The alerts are shared; kv has drills for them, too.
version: 2
id: graph-broken-promises
title: "Acknowledged changes are lost, and copies are wrong"
system: graph
nodes: 3
settle: 8s

# Enough reads that about a dozen hit a lost entry at the node that had acknowledged it.
load: { script: graph/steady.ts, profile: steady, rate: 200/s, duration: 16s, read_share: 60% }

objectives:
  recovery: 30s

faults:
  - { name: loses, at: 3s, misbehave: node:1, as: lose-writes, heal_after: 8s }
  - { name: miscopies, at: 3s, misbehave: node:2, as: miscopy, heal_after: 8s }

criteria:
  - { alert: StaleRead, expect: firing, during: loses }
  - { alert: AcknowledgedWriteLost, expect: firing, during: loses }
  - { alert: StatesDiverged, expect: firing, during: miscopies }
  - { alert: others, not_judged: broken promises have many consequences }
