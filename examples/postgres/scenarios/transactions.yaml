# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# Ten clients append to lists and read them, without any fault. With `--set version=12.3`, SERIALIZABLE lets write skew through.
version: 2
id: postgres-transactions
title: Transactions are isolated as their level promises
system: postgres

load: { workload: list-append, concurrency: 10, duration: 30s }
