# What `npm start` runs. Killing the leader costs the clients a second at most, and no acknowledged write.
version: 1
id: kv-leader-kill
title: The leader is killed under load and comes back
system: kv
nodes: 3

load: { script: kv/steady.ts, profile: steady, rate: 150/s, duration: 60s }

objectives:
  availability: 99.9%
  write_p99: 50ms
  read_p99: 50ms
  recovery: 30s

faults:
  - { name: leader-dies, at: 22s, kill: leader, heal_after: 8s }

criteria:
  # What clients see. Retries are part of an operation, so an election may delay but not fail it. KvFsyncSlow is not asked: the disk is the
  # machine's, and what a slow one costs is in the latency of the writes.
  - { alert: AvailabilityBelowObjective, expect: silent }
  - { alert: ErrorBudgetSpent, expect: silent }
  - { alert: WriteLatencyHigh, expect: silent, outside: faults }
  - { alert: ReadLatencyHigh, expect: silent, outside: faults }
  - { alert: StaleRead, expect: silent }
  - { alert: WriteDuplicated, expect: silent }

  # Safety: by value, wherever the fault is.
  - { alert: NotLinearizable, expect: silent }
  - { alert: AcknowledgedWriteLost, expect: silent }
  - { alert: KvDiverged, expect: silent }
  - { alert: StatesDiverged, expect: silent }
  - { alert: KvAcknowledgedBeforeSync, expect: silent }
  - { alert: KvAcknowledgedUnaudited, expect: silent }
  - { alert: KvFsyncMissing, expect: silent }
  - { alert: KvFsyncSkipped, expect: silent }
  - { alert: KvFsyncImplausible, expect: silent }

  # The cluster: the missing node is noticed, and nothing else goes wrong.
  - { alert: TargetMissing, expect: firing, during: leader-dies }
  - { alert: RecoveryTooSlow, expect: silent }
  - { alert: KvNoLeader, expect: silent }
  - { alert: KvLeaderFlapping, expect: silent }
  - { alert: KvFollowerLagging, expect: silent, outside: faults }
  - { alert: KvDiskFull, expect: silent }

  # The observation itself: silence means something only while everything is measured.
  - { alert: LoadIterationsDropped, expect: silent }
  - { alert: LoadMetricsMissing, expect: silent }
  - { alert: ClientChecksMissing, expect: silent }
  - { alert: GamedayMetricsMissing, expect: silent }
  - { alert: KvMetricsMissing, expect: silent }
  - { alert: KvDivergenceUnchecked, expect: silent }
