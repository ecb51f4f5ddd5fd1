# yaml-language-server: $schema=../scenario.schema.json
# The store serves for two hours while nodes die, sleep and are cut off, and its whole history is checked afterwards.
# Each fault occurs once in ten minutes. The dashboard "Soak" shows what grows.
version: 2
id: kv-soak
title: Two hours of kills, pauses and partitions
system: kv
nodes: 3

load: { script: kv/steady.ts, profile: soak, rate: 100/s, duration: 2h, segment: 10m }

objectives: { availability: 99.9%, recovery: 30s, time_to_limit: 24h }

faults:
  - { name: kills, at: 2m, every: 10m, count: 12, kill: leader, heal_after: 30s }
  - { name: pauses, at: 5m, every: 10m, count: 12, pause: any, heal_after: 20s }
  - { name: partitions, at: 8m, every: 10m, count: 12, partition: follower, heal_after: 20s }

criteria:
  - { alert: TargetMissing, expect: silent, outside: faults }
  - { alert: KvFollowerLagging, expect: silent, outside: faults }
  # A node that is cut off answers 503, and clients ask another one. These alerts count that for hours.
  - { alert: ErrorBudgetBurn1h, not_judged: the faults cause 503 }
  - { alert: ErrorBudgetBurn6h, not_judged: the faults cause 503 }
  - { alert: ErrorBudgetBurn1d, not_judged: the faults cause 503 }
  - { alert: ErrorBudgetBurn3d, not_judged: the faults cause 503 }

# The short version cannot tell growth from a warm-up.
ci:
  objectives: { time_to_limit: none }
  load: { rate: 50/s, duration: 86s, segment: 43s }
  faults:
    - { name: pauses, at: 20s, count: 1, heal_after: 8s }
    - { name: partitions, at: 33s, count: 1, heal_after: 8s }
    - { name: kills, at: 54s, count: 1, heal_after: 8s }
