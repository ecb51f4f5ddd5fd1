version: 2
id: invoices-load
title: invoices under the load of load.js
system: invoices
load: { script: k6/load.js }
objectives: { availability: 95% }
criteria:
  - { alert: others, expect: silent, stretch: auto }
