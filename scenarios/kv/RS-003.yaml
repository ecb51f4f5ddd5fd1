# yaml-language-server: $schema=../scenario.schema.json
# Creates, reads, updates and deletes, mixed.
version: 2
id: RS-003
title: "A mix of creates, reads, updates and deletes"
system: kv
nodes: 3

load: { script: kv/mixed.ts, profile: count, count: 6000, concurrency: 20, duration: 30s }

objectives:
  availability: 100% # target: no operation fails
  write_p99: 50ms # target under normal load
  read_p99: 50ms

criteria:
  - { alert: KvFsyncSlow, not_judged: it depends on the machine's disk }

ci:
  load: { count: 3000, duration: 20s }
