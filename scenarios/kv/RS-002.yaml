# yaml-language-server: $schema=../scenario.schema.json
# Writes in bursts, with pauses between them.
version: 2
id: RS-002
title: "Bursts of writes with pauses"
system: kv
nodes: 3

load: { script: kv/burst.ts, profile: count, size: 100, bursts: 40, pause: 500ms, concurrency: 10, duration: 30s }

objectives:
  availability: 100% # target: no operation fails
  write_p99: 50ms # target under normal load

criteria:
  - { alert: KvFsyncSlow, not_judged: it depends on the machine's disk }

ci:
  load: { bursts: 30, duration: 20s }
