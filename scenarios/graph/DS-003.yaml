# yaml-language-server: $schema=../scenario.schema.json
# Node 0 creates two elements, node 1 creates an edge between them, and all nodes must see the edge with both ends.
version: 2
id: DS-003
title: "An edge between nodes that were created elsewhere"
system: graph
nodes: 3

load: { script: graph/edges.ts, profile: count, count: 200, concurrency: 3, duration: 20s }

objectives:
  availability: 99.9%
