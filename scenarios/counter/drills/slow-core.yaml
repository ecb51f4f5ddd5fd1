# yaml-language-server: $schema=../../scenario.schema.json
# The objective is higher than any CPU can reach, so the alert must fire.
version: 2
id: counter-drill-slow-core
title: "Drill: a node is too slow"
system: counter
nodes: 3

load: { script: counter/steady.ts, profile: steady, rate: 50/s, duration: 15s }

objectives: { core: 1000000000000/s }

criteria:
  - { alert: CounterCoreSlow, expect: firing }
  - { alert: others, not_judged: a drill is about its own alerts }
