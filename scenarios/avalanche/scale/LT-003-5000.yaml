# yaml-language-server: $schema=../../scenario.schema.json
# LT-003 with the objective of this size.
version: 2
id: scale-LT-003-5000
title: "The same load on 5,000 nodes"
system: avalanche
nodes: 5000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 60s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 200ms, confirmation_p95: 200ms, finality_p95: 10s }

ci:
  load: { duration: 25s }
