# yaml-language-server: $schema=../../scenario.schema.json
# `gameday run avalanche/LT-003` runs all sizes, and ends with their latencies side by side.
version: 2
id: LT-003-500
title: "The same load on 500 nodes"
system: avalanche
nodes: 500
host_nodes: 100
cores: 4

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 5m, deadline: 10s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 100ms, finality_p95: 10s }

# The rate is fixed, so that the sizes can be compared.
ci:
  cores: 2
  load: { rate: 20/s, duration: 25s }
  objectives: { acceptance_p95: 500ms }
