# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# The primary loses its majority while the reply of its last backup is on the way.
version: 2
id: second-store-n2
title: The planted bug n2 shows
system: second-store
nodes: 5
parameters: { bug: n2 }
judge: safety
settle: 2s

load: { workload: set, rate: 20/s, duration: 7s }

faults:
  - { name: slow, at: 500ms, latency: leader, delay: 100ms, heal_after: 5s }
  - { name: cut, after: slow, wait: 1s, partition: [[leader, any:0], [rest]], heal_after: 3s }
