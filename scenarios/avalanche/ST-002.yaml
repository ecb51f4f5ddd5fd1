# yaml-language-server: $schema=../scenario.schema.json
# At this rate nearly every transaction has a vertex of its own.
version: 2
id: ST-002
title: "100,000 vertices pass through memory and archive"
system: avalanche
nodes: 100
host_nodes: 50

load: { script: avalanche/transactions.ts, rate: 50/s, duration: 35m, segment: 5m }
settle: 10s

objectives: { availability: 99.9%, acceptance_p95: 100ms, finality_p95: 3s, time_to_limit: 2h }

ci:
  load: { duration: 200s, segment: 100s }
