# yaml-language-server: $schema=../scenario.schema.json
# What `npm start` runs. Killing the leader costs the clients one election, and loses no acknowledged write.
# Retries are part of an operation, so an election may delay but not fail it.
version: 2
id: kv-leader-kill
title: The leader is killed under load and comes back
system: kv
nodes: 3

load: { script: kv/steady.ts, profile: steady, rate: 150/s, duration: 60s }

objectives:
  availability: 99.9%
  write_p99: 50ms # target under normal load
  read_p99: 50ms
  recovery: 30s

faults:
  - { name: leader-dies, at: 22s, kill: leader, heal_after: 8s }

criteria:
  - { alert: TargetMissing, expect: firing, during: leader-dies }
  - { alert: KvFollowerLagging, expect: silent, outside: faults }
  # Latency is not judged, so that this scenario passes on any laptop. kv/RS-001 and others judge it.
  - { alert: WriteLatencyHigh, not_judged: it depends on the machine }
  - { alert: ReadLatencyHigh, not_judged: it depends on the machine }
  - { alert: KvFsyncSlow, not_judged: it depends on the machine's disk }
