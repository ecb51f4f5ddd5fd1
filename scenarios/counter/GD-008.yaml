# yaml-language-server: $schema=../scenario.schema.json
# A node and a NATS server in each of three regions, 40 ms apart, the stream on all three.
version: 2
id: GD-008
title: "Three regions, 40 ms apart"
system: counter
nodes: 3
groups: { nats: 3 }

load: { script: counter/steady.ts, profile: steady, rate: 90/s, duration: 30s }
settle: 10s

objectives:
  availability: 99.9%
  convergence: 2s
  publish_p95: 500ms # a majority of the servers is one or two hops of 40 ms away
  recovery: 10s

faults:
  - name: distance
    at: 1s
    latency: [[node:0, nats:0], [node:1, nats:1], [node:2, nats:2]]
    delay: 40ms
    jitter: 5ms
    heal_after: 28s

criteria:
  - { alert: CounterPublishSlow, expect: silent, during: distance }
