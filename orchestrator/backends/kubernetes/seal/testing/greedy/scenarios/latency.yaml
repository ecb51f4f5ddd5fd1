version: 2
id: latency
title: A fault that needs NET_ADMIN
system: shop
load: { script: load.js, rate: 5/s, duration: 20s }
faults:
  - { name: slow, latency: cache, delay: 50ms, at: 5s, heal_after: 5s }
