# yaml-language-server: $schema=../../../../scenarios/scenario.schema.json
# A node dies while it stores a view. The sound store truncates only the temporary file that an earlier crash has left.
version: 2
id: second-store-n4
title: The planted bug n4 shows
system: second-store
parameters: { bug: n4 }
judge: safety
settle: 2s

load: { workload: set, rate: 20/s, duration: 9s }

faults:
  - { name: unsynced, at: 500ms, kill: node:0, before_call: fsync, file: "view*", within: 5s, heal_after: 200ms }
  - { name: emptied, at: 500ms, kill: node:0, after_call: truncate, file: "view*", within: 7s, heal_after: 200ms }
  - { name: election, at: 1500ms, kill: all, heal_after: 200ms }
