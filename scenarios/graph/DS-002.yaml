# yaml-language-server: $schema=../scenario.schema.json
# All three nodes create elements at the same time, and each must see all of them.
version: 2
id: DS-002
title: "All nodes create at the same time"
system: graph
nodes: 3

load: { script: graph/from_all.ts, profile: count, count: 600, concurrency: 3, duration: 20s }

objectives:
  availability: 99.9%
