# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: scale-target-10000
title: "10,000 nodes confirm 1,000 transactions a second within 500 ms, and accept them within 250"
system: avalanche
nodes: 10000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/transactions.ts, rate: 1000/s, duration: 45s, deadline: 15s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 250ms, confirmation_p95: 500ms }

ci:
  load: { duration: 25s }
