# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# JetStream acknowledges a message once a majority has written it, and syncs every two minutes. A power failure of all
# servers loses what was not synced. With `--set sync_interval=always` none is lost. The fault needs root.
version: 2
id: nats-failover
title: All servers lose power at once
system: nats

load: { workload: set, send_to: any, rate: 50/s, duration: 30s }
objectives: { recovery: 20s }

faults:
  - { name: blackout, at: 8s, power_failure: all, heal_after: 2s }
