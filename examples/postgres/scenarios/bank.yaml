# yaml-language-server: $schema=../../../scenarios/scenario.schema.json
# Ten clients move money between accounts and read them all. With `--set isolation=read-committed` the total changes.
version: 2
id: postgres-bank
title: Transfers keep the total of the accounts
system: postgres

load: { workload: bank, concurrency: 10, duration: 15s }
