version: 2
id: quotes-load
title: quotes under the load of load.js
system: quotes
load: { script: k6/load.js }
objectives: { availability: 95% }
criteria:
  - { alert: others, expect: silent, stretch: auto }
