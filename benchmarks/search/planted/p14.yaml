# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# A follower forwards writes but hears nothing. When it finds the leader again, it proposes them once more.
version: 2
id: store-p14
title: The planted bug p14 shows
system: store
parameters: { bug: p14 }
judge: safety
settle: 2s

load:
  {
    workload: register,
    concurrency: 16,
    rate: 160/s,
    duration: 26s,
    deadline: 600ms,
    keys: 20,
    send_to: any,
    mix: { read: 3, write: 1 },
  }

faults:
  - { name: deaf, at: 1s, every: 4s, count: 5, partition: follower, direction: in, heal_after: 2300ms }
