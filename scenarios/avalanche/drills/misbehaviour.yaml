# yaml-language-server: $schema=../../scenario.schema.json
# Each rule that a node breaks has its own alert.
version: 2
id: avalanche-drill-misbehaviour
title: "Drill: processes send garbage, have a damaged archive, and lie to clients"
system: avalanche
nodes: 20
host_nodes: 5

load: { script: avalanche/double_spends.ts, profile: steady, rate: 5/s, duration: 25s, deadline: 10s }
settle: 10s

objectives: { recovery: 30s }

faults:
  - { name: garbles, at: 5s, misbehave: node:0, as: garble, heal_after: 12s }
  - { name: spoils, at: 5s, misbehave: node:1, as: corrupt_record, heal_after: 12s }
  - { name: lies, at: 5s, misbehave: node:2, as: claim_final, heal_after: 12s }

criteria:
  - { alert: AvalancheMessageRefused, expect: firing, during: garbles }
  - { alert: AvalancheCorruptRecord, expect: firing, during: spoils }
  - { alert: AvalancheDoubleSpend, expect: firing, during: lies }
  - { alert: AcknowledgedWriteLost, expect: firing, during: lies }
  - { alert: others, not_judged: a drill is about its own alerts }
