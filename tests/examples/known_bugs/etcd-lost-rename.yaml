# Cause: `OpenSnapshotBackend` renames the database of a snapshot to `member/snap/db`, and does not sync the directory. `applySnapshot`
# then closes the old database, which stores the snapshot's index in it. A power failure brings the old database back. The member logs
# `Skipping snapshot backend` with a consistent index equal to the snapshot's, and goes on without the writes that it had missed.
#
# Expected: the member holds the same keys as the others.
#
# The restarts make the others drop their old entries, so that node 0 is sent a snapshot. The load is idle then, since another write could
# make the file system commit the rename.
version: 2
id: etcd-lost-rename
title: A member loses its power just after it has installed a snapshot
system: etcd
judge: safety
nodes: 3
parameters: { version: "3.7.5", snapshot_count: 20, log_level: info }

load: { workload: set, concurrency: 2, rate: 30/s, duration: 24s, deadline: 1s, idle: [{ at: 5s, for: 16s }] }

faults:
  - { name: lags, at: 1s, kill: node:0, heal_after: 11s }
  - { name: first, at: 6s, restart: node:1, heal_after: 200ms }
  - { name: second, after: first, wait: 2s, restart: node:2, heal_after: 200ms }
  - { name: dark, at: 11s, when: { log: closed old backend file }, power_failure: same, heal_after: 200ms }
