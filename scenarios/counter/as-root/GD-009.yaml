# yaml-language-server: $schema=../../scenario.schema.json
# A node is cut off from NATS. Then the kernel drops one in ten of the packets that NATS sends to nodes.
# It needs network namespaces: root, or a Linux that gives them to users.
version: 2
id: GD-009-packets
title: "A node is cut off, and packets are lost"
system: counter
nodes: 3

load: { script: counter/steady.ts, profile: steady, rate: 80/s, duration: 50s }
settle: 10s

objectives:
  availability: 99.9%
  recovery: 15s

faults:
  - { name: cut-off, at: 5s, partition: node:1, heal_after: 12s }
  - { name: loss, at: 32s, packet_loss: all, probability: 10%, heal_after: 10s }

criteria:
  # The node that is cut off is behind, and says so.
  - { alert: CounterLagging, expect: firing, during: cut-off }
  - { alert: CounterOperationsWaiting, expect: silent, outside: faults }
