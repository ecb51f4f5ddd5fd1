# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# Each server in turn is stopped and started as the next release, on its data and under load. Then all go back.
version: 2
id: nats-upgrade
title: A rolling upgrade from 2.14 to 2.15, and back
system: nats
parameters: { version: 2.14.7 }

load: { workload: set, send_to: any, rate: 30/s, duration: 60s }
objectives: { recovery: 20s }

faults:
  - { name: forward, at: 5s, upgrade: all, to: { version: 2.15.2 } }
  - { name: back, after: forward, wait: 3s, upgrade: all, to: start }
