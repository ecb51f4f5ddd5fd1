# yaml-language-server: $schema=../../scenario.schema.json
# A process sends about 2 MB a second at the usual rate, and would send 10 in the burst.
version: 2
id: scale-ST-003
title: "A burst of 1,000 transactions a second saturates links of 8 MB a second"
system: avalanche
nodes: 1000
host_nodes: 20
simulator: { network: region, bandwidth: 8MB/s }

load: { script: avalanche/overload.ts, profile: spike, rate: 200/s, duration: 3m, deadline: 2s }
settle: 10s

objectives: { availability: 99.9%, goodput: 80% }
