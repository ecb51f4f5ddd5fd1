# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# One shard's primary is cut off and acknowledges writes until it notices, while its replica takes over. When the
# partition heals, the old primary copies the new one and drops those writes. With `--set wait=1` none is lost.
version: 2
id: valkey-cluster-failover
title: The primary of one shard is cut off
system: valkey-cluster

load: { workload: set, send_to: leader, rate: 75/s, duration: 25s }
objectives: { recovery: 20s } # With `wait=1` the shard takes no write until the old primary is back as a replica
settle: 10s

faults:
  - { name: cut, at: 5s, partition: leader, heal_after: 10s }
