# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A single member must not acknowledge a write before it is on disk. etcd 3.5.2 does, which shows when the disk hangs.
version: 2
id: etcd-one-member
title: The disk of the only member hangs, and the member is killed
system: etcd
judge: safety
nodes: 1

load: { workload: set, concurrency: 8, duration: 15s }

faults:
  - { name: hangs, at: 2s, every: 2s, count: 6, disk_stall: all, heal_after: 1s }
  - { name: dies, after: hangs, wait: 200ms, kill: same, heal_after: 200ms }
