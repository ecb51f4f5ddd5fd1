# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# With `acks=1`, a leader that is cut off goes on acknowledging messages that no other broker gets. The controllers elect
# another leader, and the old one drops these messages when it is back. With `--set acks=all` none is lost.
version: 2
id: kafka-failover
title: The leader of a partition is cut off
system: kafka

load: { workload: log, keys: 6, rate: 20/s, duration: 45s }
objectives: { recovery: 30s }
settle: 10s

faults:
  - { name: cut, at: 8s, partition: leader, heal_after: 15s }
