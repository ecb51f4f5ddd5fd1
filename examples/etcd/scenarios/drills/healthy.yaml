# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# What every drill is compared with: every alert silent, and each could have fired. The only fault is one that a healthy cluster
# hardly notices, because RecoveryTooSlow has no value without a fault.
version: 2
id: etcd-drill-healthy
title: "Drill: nothing is wrong, every alert is silent"
system: etcd
nodes: 3

load: { script: steady.ts, profile: steady, rate: 80/s, duration: 40s }

objectives: { availability: 99.9%, write_p99: 250ms, read_p99: 250ms, recovery: 5s }

faults:
  - { name: handover, at: 5s, operate: any, as: move-leader, heal_after: 1s }
