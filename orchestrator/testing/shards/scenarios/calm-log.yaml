version: 2
id: shards-calm-log
title: No fault
system: shards
judge: safety
load: { workload: log, keys: 12, rate: 20/s, duration: 5s }
settle: 2s
