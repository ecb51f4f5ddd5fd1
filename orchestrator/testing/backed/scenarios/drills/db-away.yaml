version: 2
id: backed-db-away
title: The database is down for longer than a test waits
system: backed
load: { script: orders.js, duration: 10m }
faults:
  - { name: away, at: 2s, kill: db, heal_after: 5m }
criteria:
  - { alert: DatabaseAway, expect: firing, during: away }
