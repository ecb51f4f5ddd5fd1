# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# The leader is cut off from all others while clients still reach it: it must stop serving, and the others elect.
version: 2
id: etcd-leader-partition
title: "The leader is cut off from its peers"
system: etcd
nodes: 3

load: { script: storm.ts, profile: count, count: 5000, concurrency: 50, duration: 45s }

objectives:
  availability: 99.9%
  recovery: 15s

faults:
  - { name: cut, at: 8s, partition: leader, heal_after: 10s }

criteria:
  - { alert: EtcdFsyncSlow, not_judged: it depends on the machine's disk }
