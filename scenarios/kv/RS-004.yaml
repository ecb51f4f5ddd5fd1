# yaml-language-server: $schema=../scenario.schema.json
# Random operations on random nodes, many users on the same entries.
version: 2
id: RS-004
title: "Storm on all nodes"
system: kv
nodes: 3

load: { script: kv/storm.ts, profile: count, count: 6000, concurrency: 50, duration: 30s }

objectives:
  availability: 100% # target: no operation fails
  write_p99: 50ms # target under normal load
  read_p99: 50ms

criteria:
  - { alert: KvFsyncSlow, not_judged: it depends on the machine's disk }

ci:
  load: { count: 3000, duration: 20s }
