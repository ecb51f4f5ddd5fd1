# yaml-language-server: $schema=../scenario.schema.json
version: 2
id: graph-smoke
title: "Three nodes and a relay, a little load, no fault"
system: graph
nodes: 3

load: { script: graph/steady.ts, profile: steady, rate: 120/s, duration: 20s }

objectives:
  availability: 99.9% # no latency objective, so that it passes on any machine
