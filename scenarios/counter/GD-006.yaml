# yaml-language-server: $schema=../scenario.schema.json
# 10, 20, 30 and 40 in any order make 100. Messages of the stream are reordered, too.
version: 2
id: GD-006
title: "The same amounts in any order"
system: counter
nodes: 3

load: { script: counter/order.ts, profile: count, count: 300, concurrency: 5, duration: 25s }

objectives:
  convergence: 2s

faults:
  - { name: shuffled, at: 5s, message_reordering: all, probability: 20%, heal_after: 15s }
