# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# Each member in turn is stopped and started as the next release, on its data and under load.
version: 2
id: etcd-upgrade
title: A rolling upgrade from 3.6 to 3.7
system: etcd
parameters: { version: 3.6.18 }

load: { workload: set, send_to: any, rate: 30/s, duration: 40s }
objectives: { recovery: 15s }

faults:
  - { name: forward, at: 5s, upgrade: all, to: { version: 3.7.5 } }
