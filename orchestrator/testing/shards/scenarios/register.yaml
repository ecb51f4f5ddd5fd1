version: 2
id: shards-register
title: The leader of a shard is cut off
system: shards
judge: safety
load: { workload: register, rate: 20/s, duration: 6s }
settle: 20s
faults:
  - { name: hit, at: 2s, partition: leader, heal_after: 3s }
