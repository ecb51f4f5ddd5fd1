version: 2
id: shards-set
title: The leader of a shard is killed
system: shards
judge: safety
load: { workload: set, rate: 20/s, duration: 6s }
settle: 20s
faults:
  - { name: hit, at: 2s, kill: leader, heal_after: 1s }
