# yaml-language-server: $schema=../scenario.schema.json
version: 2
id: kv-smoke
title: Three nodes, a little load, no fault
system: kv
nodes: 3

load: { script: kv/steady.ts, profile: steady, rate: 120/s, duration: 20s }

objectives:
  availability: 99.9% # no latency objective, so that it passes on any machine
