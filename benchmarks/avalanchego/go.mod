module gameday/benchmarks/avalanchego

go 1.27.0

require github.com/ava-labs/avalanchego v1.15.0

require (
	github.com/google/renameio/v2 v2.0.0 // indirect
	github.com/gorilla/rpc v1.2.0 // indirect
	github.com/mr-tron/base58 v1.2.0 // indirect
	golang.org/x/crypto v0.52.0 // indirect
	golang.org/x/exp v0.0.0-20241215155358-4a5509556b9e // indirect
	gonum.org/v1/gonum v0.17.0 // indirect
)
