# yaml-language-server: $schema=../scenario.schema.json
# The node of that region goes on with the next server. If the lost server led the stream, the others choose a new leader, which takes NATS 4 to
# 9 s. Clients that wait that long lose nothing.
version: 2
id: counter-region-lost
title: "One of three regions loses its NATS server"
system: counter
nodes: 3
groups: { nats: 3 }

load: { script: counter/steady.ts, profile: steady, rate: 25/s, duration: 60s, deadline: 12s }
settle: 10s

objectives:
  availability: 99.9%
  recovery: 15s

faults:
  - name: distance
    at: 1s
    latency: [[node:0, nats:0], [node:1, nats:1], [node:2, nats:2]]
    delay: 40ms
    jitter: 5ms
    heal_after: 50s
  - { name: server-dies, at: 15s, kill: nats:1, heal_after: 15s }

criteria:
  # The alert fires during an election of more than 5 s. The deadline and the availability limit how long clients wait.
  - { alert: CounterOperationsWaiting, expect: silent, outside: server-dies }
