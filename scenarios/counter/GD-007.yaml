# yaml-language-server: $schema=../scenario.schema.json
# An increment of 42, sent five times with one key, counts once. Messages of the stream are duplicated, too.
version: 2
id: GD-007
title: "The same increment again and again"
system: counter
nodes: 3

load: { script: counter/repeats.ts, profile: count, count: 300, concurrency: 5, duration: 25s }

objectives:
  convergence: 2s

faults:
  - { name: copied, at: 5s, message_duplication: all, probability: 30%, heal_after: 15s }
