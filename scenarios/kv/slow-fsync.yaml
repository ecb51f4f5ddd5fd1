# yaml-language-server: $schema=../scenario.schema.json
# Each fsync of the leader takes 200 ms longer: writes get slow, none fails, and the alert says why.
version: 2
id: kv-slow-fsync
title: "The leader's disk gets slow"
system: kv
nodes: 3

load: { script: kv/storm.ts, profile: count, count: 6000, concurrency: 50, duration: 54s }

objectives:
  availability: 100%
  write_p99: 150ms # KvFsyncSlow fires at half of this: the fault exceeds that, a busy machine does not
  recovery: 15s

faults:
  - { name: slow, at: 20s, slow_fsync: leader, delay: 200ms, heal_after: 15s }

criteria:
  - { alert: KvFsyncSlow, expect: firing, during: slow }
  - { alert: WriteLatencyHigh, expect: silent, outside: faults }
