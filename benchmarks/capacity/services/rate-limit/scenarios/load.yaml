version: 2
id: flags-load
title: flags under the load of load.js
system: flags
load: { script: k6/load.js }
criteria:
  - { alert: others, expect: silent, stretch: auto }
