version: 2
id: thumbnails-load
title: thumbnails under the load of load.js
system: thumbnails
load: { script: k6/load.js }
criteria:
  - { alert: others, expect: silent, stretch: auto }
