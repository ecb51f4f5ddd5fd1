version: 2
id: reports-load
title: reports under the load of load.js
system: reports
load: { script: k6/load.js }
objectives: { availability: 95% }
criteria:
  - { alert: others, expect: silent, stretch: auto }
