# yaml-language-server: $schema=../scenario.schema.json
# The storm, while a random node is killed every ten seconds.
# The load lasts until all planned kills have happened. With fewer the run is inconclusive.
version: 2
id: RS-005
title: "Storm with chaos: a random node is killed every ten seconds"
system: kv
nodes: 3

load: { script: kv/storm.ts, profile: count, count: 8000, concurrency: 50, duration: 100s }

objectives:
  availability: 100% # target: no operation fails
  recovery: 30s

faults:
  - { name: chaos, at: 5s, every: 10s, count: 5, kill: any, heal_after: 3s }

criteria:
  # These fire when a killed node needs 2 s to start.
  - { alert: KvFollowerLagging, expect: silent, outside: faults }
  - { alert: TargetMissing, expect: silent, outside: faults }

ci:
  load: { count: 3000, duration: 60s }
  faults: [{ name: chaos, count: 2 }]
