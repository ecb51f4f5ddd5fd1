# yaml-language-server: $schema=../scenario.schema.json
# A paused leader keeps its connections open but never responds. Its peers must elect a new leader, and it must step down when it resumes.
version: 2
id: kv-leader-pause
title: The leader is paused for ten seconds
system: kv
nodes: 3

load: { script: kv/steady.ts, profile: steady, rate: 100/s, duration: 53s }

objectives:
  availability: 99.9%
  write_p99: 50ms
  read_p99: 50ms
  recovery: 30s

faults:
  - { name: leader-sleeps, at: 20s, pause: leader, heal_after: 10s }

criteria:
  - { alert: TargetMissing, expect: firing, during: leader-sleeps }
  - { alert: WriteLatencyHigh, expect: silent, outside: faults }
  - { alert: ReadLatencyHigh, expect: silent, outside: faults }
  - { alert: KvFollowerLagging, expect: silent, outside: faults }
  - { alert: KvFsyncSlow, not_judged: it depends on the machine's disk }
