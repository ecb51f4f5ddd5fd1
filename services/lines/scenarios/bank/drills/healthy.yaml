# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: bank-drill-healthy
title: "Drill: isolated transfers, every alert is silent"
system: lines
judge: safety

load: { workload: bank, send_to: leader, concurrency: 8, duration: 5s }
