# Found by `gameday search --seed 1`: 568 of 664 acknowledged writes are lost.
# It reproduces in 7 of 7 trials.
version: 2
id: redis-finding
title: Acknowledged writes are lost under partition faults
system: redis
nodes: 3
parameters: { version: "8.8", wait: "0" }
judge: safety

load: { workload: set, concurrency: 1, duration: 7s, send_to: leader, deadline: 2s }
settle: 20s

faults:
  - { name: partition-leader, at: 1.9s, partition: leader, heal_after: 3s }
