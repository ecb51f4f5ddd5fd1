# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
version: 2
id: etcd-smoke
title: Three members, a little load; the leader is killed, and another one is cut off
system: etcd
nodes: 3

load: { script: storm.ts, profile: count, count: 2500, concurrency: 20, duration: 25s }

objectives:
  availability: 99.9% # no latency: this says whether it works, on whatever machine
  recovery: 10s

faults:
  - { name: leader-dies, at: 8s, kill: leader, heal_after: 3s }
  - { name: cut, at: 15s, partition: leader, heal_after: 4s }

criteria:
  - { alert: TargetMissing, expect: silent, outside: faults }
  - { alert: EtcdFsyncSlow, not_judged: it depends on the machine's disk }
