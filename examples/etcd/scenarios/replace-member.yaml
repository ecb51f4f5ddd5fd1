# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# The leader's machine dies. An empty member takes its place, and must end up with every acknowledged write.
version: 2
id: etcd-replace-member
title: The leader dies, and a new member replaces it
system: etcd
judge: safety
nodes: 3

load: { workload: set, rate: 30/s, duration: 40s, send_to: any }

faults:
  - { name: replaced, at: 6s, replace: leader, as: dead }
