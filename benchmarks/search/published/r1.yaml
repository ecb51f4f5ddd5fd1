# At its start a member replays the promotion of a learner, which has left since.
version: 2
id: r1
title: A member restarts after another has joined and left
system: etcd
judge: safety
nodes: 3

load: { workload: set, rate: 10/s, duration: 25s, send_to: any }

faults:
  - { name: joins, at: 2s, add: node }
  - { name: leaves, after: joins, wait: 1s, remove: node:3 }
  - { name: dies, after: leaves, wait: 2s, kill: node:0, heal_after: 200ms }
