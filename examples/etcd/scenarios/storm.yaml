# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# Many users on the same entries while a random member is killed again and again. The load lasts until every promised kill has
# happened. With fewer the run is inconclusive.
version: 2
id: etcd-storm
title: "Storm with chaos: a random member is killed every eight seconds"
system: etcd
nodes: 3

load: { script: storm.ts, profile: count, count: 9000, concurrency: 50, duration: 60s }

objectives:
  availability: 99.9%
  write_p99: 100ms # outside of faults, on two cores that also carry the load and the judge
  read_p99: 100ms
  recovery: 15s

faults:
  - { name: chaos, at: 20s, every: 8s, count: 4, kill: any, heal_after: 3s }

criteria:
  - { alert: WriteLatencyHigh, expect: silent, outside: faults }
  - { alert: ReadLatencyHigh, expect: silent, outside: faults }
  - { alert: TargetMissing, expect: silent, outside: faults }
