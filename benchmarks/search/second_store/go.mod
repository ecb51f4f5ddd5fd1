module gameday/benchmarks/search/second_store

go 1.27.0
