# yaml-language-server: $schema=../.gameday/scenario.schema.json
version: 2
id: mysystem-smoke
title: A thousand operations, ten at a time at most, and no fault
system: mysystem

load: { script: steady.ts, profile: count, count: 1000, concurrency: 10, duration: 5s }
settle: 3s

objectives: { availability: 99% }
