# yaml-language-server: $schema=../../scenario.schema.json
# `gameday scale` runs it with 100, 500 and 1,000 nodes. Larger sizes have files and objectives of their own.
version: 2
id: scale-LT-003
title: "The same load at each size"
system: avalanche
nodes: 1000
host_nodes: 20
simulator: { network: region }

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 60s }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 100ms, confirmation_p95: 100ms, finality_p95: 10s }

ci:
  load: { duration: 25s }
