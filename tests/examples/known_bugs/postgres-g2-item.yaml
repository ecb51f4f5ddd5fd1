# Found by `gameday search --seed 1`: serializable is violated by 1 case of G2-item.
# It reproduces in 6 of 10 trials.
version: 2
id: postgres-finding
title: Transactions violate their isolation level without any fault
system: postgres
nodes: 2
parameters: { version: "12.3", sync: "local", isolation: "serializable" }
judge: safety

load: { workload: list-append, concurrency: 16, duration: 8s, mix: { mixed: 1 }, send_to: leader, deadline: 2s }
settle: 20s
