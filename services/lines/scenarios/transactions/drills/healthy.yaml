# yaml-language-server: $schema=../../../../../scenarios/scenario.schema.json
version: 2
id: transactions-drill-healthy
title: "Drill: isolated transactions, every alert is silent"
system: lines
judge: safety

load: { workload: list-append, send_to: leader, concurrency: 8, duration: 5s }
