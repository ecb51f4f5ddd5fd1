# Cause: after the kill, the server reads transactions from its log that it has not synced. It goes on in a new file, and syncs only that
# one. The power failure drops those transactions from the old file, which leaves a gap. Each start then ends with
# `Committed proposal cached out of order`.
#
# Expected: the server syncs the log that it has read before it builds on it, and starts after the power failure.
version: 2
id: zookeeper-log-gap
title: A follower is killed before it syncs its log, and later loses its power
system: zookeeper
judge: safety
nodes: 3
parameters: { version: "3.9.4" }

load: { workload: set, concurrency: 2, rate: 10/s, duration: 25s, deadline: 2s }

faults:
  - { name: dies, at: 2s, kill: follower, before_call: fsync, file: "version-2/log.*", heal_after: 200ms }
  - {
      name: dark,
      after: dies,
      wait: 500ms,
      power_failure: same,
      after_call: fsync,
      file: "version-2/log.*",
      nth: 10,
      within: 20s,
      heal_after: 200ms,
    }
