# yaml-language-server: $schema=../scenario.schema.json

version: 2
id: avalanche-smoke
title: Twenty nodes in four processes, a little load, no fault
system: avalanche
nodes: 20
host_nodes: 5

load: { script: avalanche/transactions.ts, profile: steady, rate: 40/s, duration: 25s, deadline: 10s }

objectives:
  availability: 99% # no latency objective, so that it passes on any machine
