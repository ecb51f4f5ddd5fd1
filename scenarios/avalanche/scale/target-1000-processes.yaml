# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: scale-target-1000-processes
title: "1,000 nodes, one a process, confirm 200 transactions a second within 100 ms"
system: avalanche
nodes: 1000
host_nodes: 1
simulator: { network: region }

load: { script: avalanche/transactions.ts, rate: 200/s, duration: 45s, deadline: 15s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 100ms, confirmation_p95: 100ms }

ci:
  load: { duration: 25s }
