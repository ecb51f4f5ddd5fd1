version: 2
id: tickets-load
title: tickets under the load of load.js
system: tickets
load: { script: k6/load.js }
objectives: { availability: 95% }
criteria:
  - { alert: others, expect: silent, stretch: auto }
