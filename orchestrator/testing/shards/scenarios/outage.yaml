version: 2
id: shards-outage
title: One shard is down for longer than its objective allows
system: shards
load: { workload: set, rate: 20/s, duration: 16s }
objectives: { recovery: 4s }
settle: 10s
faults:
  - { name: hit, at: 3s, pause: "node:2", heal_after: 8s }
