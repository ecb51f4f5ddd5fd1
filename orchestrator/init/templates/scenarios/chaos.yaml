# yaml-language-server: $schema=../.gameday/scenario.schema.json
# Faults hit random nodes, one after the other. A failed run prints a command with its seed, which picks the same
# nodes again.
version: 2
id: mysystem-chaos
title: Random nodes are killed and paused under load
system: mysystem

load: { script: steady.ts, profile: steady, rate: 50/s, duration: 46s }
settle: 3s

objectives: { availability: 99%, recovery: 5s }

faults:
  - { name: crash, at: 8s, every: 12s, count: 3, kill: any, heal_after: 3s }
  - { name: freeze, at: 14s, every: 12s, count: 3, pause: any, heal_after: 2s }
  # These act between the nodes. They need `links` in system.ts, or Linux and nodes that listen on HOST.
  # - { name: cut-off, at: 17s, every: 12s, count: 2, partition: any, heal_after: 2s }
  # - { name: slow-network, at: 8s, latency: all, delay: 20ms, jitter: 10ms, heal_after: 35s }

criteria:
  - { alert: MysystemNodeDown, expect: silent, outside: faults }
  - { alert: TargetMissing, expect: silent, outside: faults }
