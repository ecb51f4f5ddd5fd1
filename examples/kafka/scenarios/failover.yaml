# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# With `acks=1`, a leader that is cut off goes on acknowledging messages that no other broker gets. The controllers elect
# another leader, and the old one drops these messages when it is back. With `--set acks=all` none is lost.
version: 2
id: kafka-failover
title: The leader of a partition is cut off
system: kafka

load: { workload: log, keys: 12, rate: 20/s, duration: 50s }
objectives: { recovery: 35s } # With `acks=all`, clients stay with the old leader until it is back
settle: 10s

faults:
  - { name: cut, at: 5s, partition: leader, heal_after: 20s }

criteria:
  # The controllers give a broker up after 9 s, and it cannot learn of the new leader before the partition heals.
  - { alert: TwoLeaders, expect: firing, during: cut }
