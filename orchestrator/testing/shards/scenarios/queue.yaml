version: 2
id: shards-queue
title: The leader of a shard is killed
system: shards
judge: safety
load: { workload: queue, rate: 20/s, duration: 6s, keys: 4 }
settle: 20s
faults:
  - { name: hit, at: 2s, kill: leader, heal_after: 1s }
