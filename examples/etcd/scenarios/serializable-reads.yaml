# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# Clients that ask for serializable reads and count on linearizable ones, while a follower is cut off: it answers at once, with what
# was true before. This is expected to fail, and shows that the judge sees it.
version: 2
id: etcd-serializable-reads
title: "Serializable reads are stale, so the run must fail"
system: etcd
nodes: 3

load: { script: serializable.ts, profile: count, count: 1000, concurrency: 20, duration: 8s }
settle: 6s

objectives: { availability: 50%, recovery: 8s } # what clients miss is not what this is about

faults:
  - { name: cut, at: 2s, partition: follower, heal_after: 4s }

criteria:
  - { alert: EtcdFsyncSlow, not_judged: it depends on the machine's disk }
