version: 2
id: checkout-load
title: checkout under the load of load.js
system: checkout
load: { script: k6/load.js }
objectives: { availability: 95% }
criteria:
  - { alert: others, expect: silent, stretch: auto }
