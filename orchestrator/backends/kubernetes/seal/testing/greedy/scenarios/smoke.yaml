version: 2
id: smoke
title: Each request needs a host that is not allowed
system: shop
load: { script: load.js, rate: 5/s, duration: 5s }
