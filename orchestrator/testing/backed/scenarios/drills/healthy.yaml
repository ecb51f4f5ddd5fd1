version: 2
id: backed-healthy
title: Nothing happens, for longer than a test waits
system: backed
load: { script: orders.js, duration: 10m }
objectives: { recovery: 10s }
