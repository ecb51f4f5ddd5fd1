version: 2
id: tiers-faults
title: Faults name groups
system: tiers
groups: { router: 1 }
load: { workload: set, rate: 10/s, duration: 14s }
settle: 6s
faults:
  - { name: active, at: 2s, kill: controller:leader, heal_after: 1s }
  - { name: router, at: 6s, pause: router:any, heal_after: 1s }
  - { name: second, at: 9s, restart: controller:2, heal_after: 1s }
