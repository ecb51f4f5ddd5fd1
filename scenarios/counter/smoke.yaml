# yaml-language-server: $schema=../scenario.schema.json

version: 2
id: counter-smoke
title: Three nodes and a NATS server, a little load, no fault
system: counter
nodes: 3

load: { script: counter/steady.ts, profile: steady, rate: 120/s, duration: 20s }

objectives:
  availability: 99.9% # no latency objective, so that it passes on any machine
