# The rename of the snapshot's database is not synced. Without load, no other write makes the file system commit it.
version: 2
id: etcd-lost-rename
title: A new member loses its power just after it has installed a snapshot
system: etcd
judge: safety
nodes: 3
parameters: { version: "3.7.5" }

load: { workload: set, concurrency: 2, duration: 20s, send_to: any, idle: [{ at: 4s, for: 12s }] }

faults:
  - { name: joins, at: 5s, add: node }
  - { name: fails, after: joins, wait: 300ms, power_failure: same, heal_after: 200ms }
