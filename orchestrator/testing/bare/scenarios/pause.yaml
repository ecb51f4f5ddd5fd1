version: 1
id: bare-pause
title: A node stands still
system: bare
load: { script: steady.ts, rate: 20/s, duration: 9s }
settle: 5s
objectives: { recovery: 5s }
faults:
  - { name: still, at: 1s, pause: leader, heal_after: 2s }
criteria:
  - { alert: BareManyLeaders, expect: silent }
