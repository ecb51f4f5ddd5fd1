# yaml-language-server: $schema=../../scenario.schema.json
# LT-003 with the objective of this size.
version: 2
id: scale-LT-003-10000
title: "The same load on 10,000 nodes"
system: avalanche
nodes: 10000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 60s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 500ms, confirmation_p95: 500ms, finality_p95: 10s }

ci:
  load: { duration: 25s }
