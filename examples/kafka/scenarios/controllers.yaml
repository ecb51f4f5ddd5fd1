# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# Brokers need the controllers to change leaders, but not to take messages. They go on while the active controller is
# replaced, and while no controller runs.
version: 2
id: kafka-controllers
title: The active controller crashes, and then all controllers are paused
system: kafka

parameters: { acks: all }
load: { workload: log, keys: 12, rate: 20/s, duration: 45s }
objectives: { recovery: 30s }
settle: 20s

faults:
  - { name: crash, at: 5s, kill: controller:leader, heal_after: 3s }
  - { name: freeze, at: 30s, pause: controller, heal_after: 5s }
