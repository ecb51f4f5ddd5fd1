version: 2
id: shards-log
title: The leader of a shard is killed
system: shards
judge: safety
load: { workload: log, rate: 20/s, duration: 6s, keys: 6 }
settle: 20s
faults:
  - { name: hit, at: 2s, kill: leader, heal_after: 1s }
