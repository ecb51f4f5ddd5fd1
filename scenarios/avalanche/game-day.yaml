# yaml-language-server: $schema=../scenario.schema.json
# A checkpoint needs more than two thirds of the stake, so finality survives a dead process only if it hosts less than a third of the
# nodes. Here each hosts a fifth; with three processes of fifty, a kill would halt finality until the process is back.
# After its restart, the process must not contradict what it has signed.
version: 2
id: avalanche-game-day
title: "150 nodes in five processes, of which one is killed and comes back"
system: avalanche
nodes: 150
host_nodes: 30

load: { script: avalanche/transactions.ts, profile: steady, rate: 20/s, duration: 85s, deadline: 20s }
settle: 15s

objectives:
  availability: 99%
  acceptance_p95: 250ms # with room for a slow, busy machine
  finality_p95: 15s
  recovery: 30s # target

faults:
  # With a fifth of the stake away, a transaction is answered when it is final. After its start, the process has to catch up first.
  - { name: process-dies, at: 30s, kill: node:1, heal_after: 25s, objectives: { acceptance_p95: 3s } }

criteria:
  - { alert: AvalancheFinalitySlow, expect: silent, outside: faults }
  - { alert: AvalancheLagging, expect: silent, outside: faults }
  # The alerts notice the missing process.
  - { alert: TargetMissing, expect: firing, during: process-dies }
  - { alert: AvalanchePeersAway, expect: firing, during: process-dies }
