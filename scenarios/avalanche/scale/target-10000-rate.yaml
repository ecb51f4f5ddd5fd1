# yaml-language-server: $schema=../../scenario.schema.json
# Every process pays for every vertex, so clients talk to a few of them, which fill their vertices.
version: 2
id: scale-target-10000-rate
title: "10,000 nodes accept 10,000 transactions a second within 500 ms"
system: avalanche
nodes: 10000
host_nodes: 20
simulator: { network: region, cores: 8, entries: 40 }

load: { script: avalanche/transactions.ts, rate: 10000/s, duration: 30s, deadline: 15s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 500ms }

ci:
  load: { duration: 25s }
