# The removal comes after the first snapshot, and the kill before the second. So the start replays the removal, and not the joining.
version: 2
id: r2
title: A member restarts after another has left
system: etcd
judge: safety
nodes: 3
parameters: { snapshot_count: 100 }

load: { workload: set, rate: 10/s, duration: 22s, send_to: any }

faults:
  - { name: leaves, at: 11s, remove: node:2 }
  - { name: dies, after: leaves, wait: 1500ms, kill: node:0, heal_after: 200ms }
