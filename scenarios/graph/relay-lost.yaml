# yaml-language-server: $schema=../scenario.schema.json
# Each node is connected to both relays. One of them is lost for good, and clients notice nothing.
version: 2
id: graph-relay-lost
title: "One of two relays is lost"
system: graph
nodes: 3
groups: { relay: 2 }
settle: 10s

load: { script: graph/steady.ts, profile: steady, rate: 150/s, duration: 35s, read_share: 40% }

objectives:
  availability: 99.9%
  sync_p50: 500ms # targets, here and below
  sync_p95: 1s
  sync_p99: 2s

faults:
  - { name: lost, at: 8s, kill: relay:0, heal_after: 25s }
