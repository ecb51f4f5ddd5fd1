# yaml-language-server: $schema=../scenario.schema.json
# Rapid concurrent creates, all to the leader.
version: 2
id: RS-001
title: "Flood of creates to the leader"
system: kv
nodes: 3

load: { script: kv/flood.ts, profile: count, count: 6000, concurrency: 50, duration: 30s }

objectives:
  availability: 100% # target: no operation fails
  write_p99: 50ms # target under normal load

criteria:
  - { alert: KvFsyncSlow, not_judged: it depends on the machine's disk }

ci:
  load: { count: 3000, duration: 20s }
