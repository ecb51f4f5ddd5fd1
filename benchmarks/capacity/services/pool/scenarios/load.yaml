version: 2
id: orders-load
title: orders under the load of load.js
system: orders
load: { script: k6/load.js }
criteria:
  - { alert: others, expect: silent, stretch: auto }
