# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
version: 2
id: register-load
title: register under the load of load.js
system: register
load: { script: k6/load.js }
criteria:
  - { alert: others, expect: silent, stretch: auto }
