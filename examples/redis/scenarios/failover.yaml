# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# The primary is cut off and goes on acknowledging writes, while the Sentinels promote a replica. When the partition
# heals, the old primary copies the new one and drops those writes. With `--set wait=1` none is lost.
version: 2
id: redis-failover
title: The primary is cut off from its replicas
system: redis

load: { workload: set, send_to: leader, rate: 50/s, duration: 40s }
objectives: { recovery: 33s } # The partition, and up to 21 s until Sentinel has demoted the old primary
settle: 11s

faults:
  - { name: cut, at: 5s, partition: leader, heal_after: 12s }

criteria:
  # The old primary cannot learn of the new one before the partition heals.
  - { alert: TwoLeaders, expect: firing, during: cut }
