# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A voter dies before the new leader's first entry arrives, and then elects another leader for the same term.
version: 2
id: store-p04
title: The planted bug p04 shows
system: store
parameters: { bug: p04 }
judge: safety
settle: 2s

load: { workload: set, rate: 15/s, duration: 14s, send_to: any }

faults:
  - { name: slow, at: 1s, latency: all, delay: 150ms, heal_after: 4s }
  - { name: leader-dies, after: slow, wait: 500ms, kill: leader, heal_after: 3500ms }
  - { name: voter-dies, after: leader-dies, when: { log: "cast MsgVote for" }, within: 4s, kill: same, heal_after: 2s }
  - { name: alone, after: leader-dies, when: { log: "became leader" }, within: 4s, partition: same, heal_after: 6s }
