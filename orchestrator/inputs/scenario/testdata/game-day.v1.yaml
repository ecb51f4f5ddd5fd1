# Everything in one run.
version: 1
id: graph-game-day
title: "A relay that restarts, a node that is cut off, a node that dies, and nothing lost"
system: graph
nodes: 3
settle: 10s

load: { script: graph/steady.ts, profile: steady, rate: 150/s, duration: 65s, read_share: 40% }

objectives:
  availability: 99.9%
  sync_p50: 500ms # targets, here and below
  sync_p95: 1s
  sync_p99: 2s
  throughput: 50/s
  recovery: 10s

faults:
  - { name: relay-restarts, at: 5s, restart: relay, heal_after: 2s }
  - { name: cut-off, at: 10s, partition: node:2, heal_after: 8s }
  - { name: node-dies, at: 22s, kill: node:1, heal_after: 7s }

criteria:
  # Safety: what was acknowledged is there, at all nodes, whatever the fault.
  - { alert: ImpossibleRead, expect: silent }
  - { alert: AcknowledgedWriteLost, expect: silent }
  - { alert: StatesDiverged, expect: silent }
  - { alert: StaleRead, expect: silent }
  - { alert: GraphMessageRefused, expect: silent }

  # What clients see: every node serves what it has, and they ask another one while one is away.
  - { alert: AvailabilityBelowObjective, expect: silent }
  - { alert: ErrorBudgetSpent, expect: silent }

  # What was written while a node was cut off comes when it is back.
  - { alert: GraphSyncMedianSlow, expect: silent, outside: faults }
  - { alert: GraphSyncSlow, expect: silent, outside: faults }
  - { alert: GraphSyncTailSlow, expect: silent, outside: faults }
  - { alert: GraphThroughputLow, expect: silent }
  - { alert: RecoveryTooSlow, expect: silent }

  # Each fault is noticed, and nothing else goes wrong.
  - { alert: GraphNodeIsolated, expect: firing, during: cut-off }
  - { alert: TargetMissing, expect: firing, during: node-dies }
  - { alert: GraphOperationsMissing, expect: silent }

  - { alert: LoadIterationsDropped, expect: silent }

  # The observation itself: silence means something only while everything is measured.
  - { alert: LoadMetricsMissing, expect: silent }
  - { alert: GamedayMetricsMissing, expect: silent }
  - { alert: GraphMetricsMissing, expect: silent }
