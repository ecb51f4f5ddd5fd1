# yaml-language-server: $schema=../../.gameday/scenario.schema.json
# The baseline for the other drills: every alert must stay silent, although it could have fired.
version: 2
id: mysystem-drill-healthy
title: "Drill: nothing is wrong, every alert is silent"
system: mysystem

load: { script: steady.ts, profile: steady, rate: 50/s, duration: 7s }
settle: 2s
