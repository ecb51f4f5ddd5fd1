version: 2
id: shards-node-2
title: The leader of shard b is killed
system: shards
judge: safety
load: { workload: set, rate: 20/s, duration: 6s }
settle: 20s
faults:
  - { name: hit, at: 2s, kill: "node:2", heal_after: 1s }
