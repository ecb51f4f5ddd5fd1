# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: scale-target-1000
title: "1,000 nodes confirm 200 transactions a second within 100 ms, and accept them within 50"
system: avalanche
nodes: 1000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/transactions.ts, rate: 200/s, duration: 45s, deadline: 15s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 50ms, confirmation_p95: 100ms }

ci:
  load: { duration: 25s }
