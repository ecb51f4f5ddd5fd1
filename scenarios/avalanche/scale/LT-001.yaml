# yaml-language-server: $schema=../../scenario.schema.json
version: 2
id: scale-LT-001
title: "Baseline: 100 transactions a second for an hour"
system: avalanche
nodes: 1000
host_nodes: 20
simulator: { network: region, sample: 10% }

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 60m, segment: 10m }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 100ms, confirmation_p95: 100ms, finality_p95: 10s }
