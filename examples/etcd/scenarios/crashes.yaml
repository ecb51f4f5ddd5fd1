# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A member that is killed while it applies a slow transaction must apply it after its restart. etcd 3.5.2 may skip it.
version: 2
id: etcd-crashes
title: Members are killed while transactions compare a range of keys
system: etcd
judge: safety

load:
  workload: register
  concurrency: 8
  duration: 15s
  keys: 1000
  mix: { put_after_range_comparison: 1 }
  send_to: any

faults:
  - { name: dies, at: 2s, every: 2s, count: 6, kill: any, heal_after: 200ms }
