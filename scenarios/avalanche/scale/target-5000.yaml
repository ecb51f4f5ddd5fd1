# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: scale-target-5000
title: "5,000 nodes confirm 500 transactions a second within 200 ms, and accept them within 100"
system: avalanche
nodes: 5000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/transactions.ts, rate: 500/s, duration: 45s, deadline: 15s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 100ms, confirmation_p95: 200ms }

ci:
  load: { duration: 25s }
