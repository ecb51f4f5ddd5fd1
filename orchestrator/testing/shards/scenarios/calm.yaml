version: 2
id: shards-calm
title: No fault
system: shards
judge: safety
load: { workload: set, rate: 20/s, duration: 5s }
settle: 2s
