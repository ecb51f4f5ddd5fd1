# Cause: a server that is shutting down may still apply a purge after it has closed the stream. It only logs
# `JetStream cluster failed to purge stream "data" for account "$G": stream closed`, and does not repeat the purge at its next start.
# So it keeps a message that the others have deleted, and serves it once it leads.
#
# Expected: a purge that failed is applied again after the start.
#
# The bug shows less often with `--set version=2.15.2`.
version: 2
id: nats-lost-purge
title: A replica keeps a message that was purged
system: nats
nodes: 3
parameters: { version: "2.14.7", sync_interval: always }
judge: safety

# The race needs purges that wait to be applied when a server stops, so the rate is high.
load:
  workload: set
  rate: 1000/s
  concurrency: 64
  duration: 24s
  mix: { write: 1, delete: 1 }
  send_to: any
  deadline: 12s
settle: 20s

faults:
  - { name: stops, at: 2s, restart: follower, heal_after: 200ms, every: 1s, count: 20 }
