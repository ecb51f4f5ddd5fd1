# yaml-language-server: $schema=../scenario.schema.json
version: 2
id: LT-001
title: "Baseline: 100 transactions a second"
system: avalanche
nodes: 1000
host_nodes: 50
cores: 8

load: { script: avalanche/transactions.ts, rate: 100/s, duration: 60m, segment: 5m }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 100ms, finality_p95: 10s }

# The rate has to be sustained without refusals. The nodes share their cores with k6 and Prometheus.
ci:
  nodes: 100
  cores: 2
  load: { of_peak_max: 33%, duration: 30s }
  objectives: { acceptance_p95: 250ms }
