# What a follower gets while it catches up is missing in the cache from which it later serves others.
version: 2
id: r3
title: A follower that has caught up leads, and another catches up from it
system: zookeeper
judge: safety
nodes: 3

load: { workload: set, concurrency: 4, rate: 10/s, duration: 32s, deadline: 2s }

faults:
  - { name: lags, at: 1s, pause: follower, heal_after: 19s }
  - { name: cut, after: lags, wait: 4s, partition: follower, heal_after: 4s }
  - { name: dies, after: cut, wait: 14s, kill: leader, heal_after: never }
