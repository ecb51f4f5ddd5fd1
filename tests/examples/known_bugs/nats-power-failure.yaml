# Found by `gameday search --seed 1`: 180 of 341 acknowledged writes are lost.
# It reproduces in 10 of 10 trials.
version: 2
id: nats-finding
title: Acknowledged writes are lost under power failure faults
system: nats
nodes: 1
parameters: { version: "2.12.1", sync_interval: "2m" }
judge: safety

load: { workload: set, concurrency: 1, duration: 5s, send_to: leader, deadline: 2s }
settle: 20s

faults:
  - { name: power-failure-any, at: 1.8s, power_failure: any, heal_after: 1s }
