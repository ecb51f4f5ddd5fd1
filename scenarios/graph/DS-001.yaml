# yaml-language-server: $schema=../scenario.schema.json
# Node 0 creates elements, and all three nodes must see each within 2 seconds.
version: 2
id: DS-001
title: "What one node creates soon reaches all nodes"
system: graph
nodes: 3

load: { script: graph/from_one.ts, profile: count, count: 300, concurrency: 3, duration: 20s }

objectives:
  availability: 99.9%
