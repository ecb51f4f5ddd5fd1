// Loads the key-value store by HTTP, or etcd through its own client library, with the bytes of loadtests/bench.ts.
//
// Each client has one request under way, and asks the nodes in turn: client i begins at node i, so that all are asked equally often.
// A warm-up comes first and is dropped. Prints one JSON document: operations that were answered, failures, seconds, the latencies'
// percentiles in seconds, and how many operations the warm-up had.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

const requestTimeout = 10 * time.Second

// 256 bytes.
var value = strings.Repeat("abcdefghijklmnopqrstuvwxyz012345", 8)

// What one client has of one node.
type store interface {
	write(key string) error
	// Linearizable. It fails unless the answer has the value.
	read(handle string) error
}

// Gives a client its store for a node.
type connector func(endpoint string) store

type result struct {
	Operations       int     `json:"operations"`
	Failures         int     `json:"failures"`
	Seconds          float64 `json:"seconds"`
	P50Seconds       float64 `json:"p50Seconds"`
	P95Seconds       float64 `json:"p95Seconds"`
	P99Seconds       float64 `json:"p99Seconds"`
	ByNode           []int   `json:"byNode"`
	WarmUpOperations int     `json:"warmUpOperations"`
}

// What one client has seen.
type observed struct {
	latencies []time.Duration
	failures  int
	byNode    []int
}

type operation func(node store, client, number int) error

func write(run string) operation {
	return func(node store, client, number int) error {
		return node.write(run + "-" + strconv.Itoa(client) + "-" + strconv.Itoa(number))
	}
}

func read(handles []string) operation {
	return func(node store, client, number int) error {
		return node.read(handles[(client*7919+number*101)%len(handles)])
	}
}

// clients has each client's stores, one for each node.
func load(clients [][]store, duration time.Duration, do operation) result {
	seen := make([]observed, len(clients))
	var group sync.WaitGroup
	begin := time.Now()
	for client, nodes := range clients {
		group.Go(func() {
			mine := observed{byNode: make([]int, len(nodes))}
			for number := 0; time.Since(begin) < duration; number++ {
				node := (client + number) % len(nodes)
				asked := time.Now()
				err := do(nodes[node], client, number)
				mine.latencies = append(mine.latencies, time.Since(asked))
				mine.byNode[node]++
				if err != nil {
					mine.failures++
					fmt.Fprintln(os.Stderr, err)
				}
			}
			seen[client] = mine
		})
	}
	group.Wait()
	return summary(seen, len(clients[0]), time.Since(begin))
}

func summary(seen []observed, nodes int, took time.Duration) result {
	total := result{Seconds: took.Seconds(), ByNode: make([]int, nodes)}
	var latencies []time.Duration
	for _, client := range seen {
		latencies = append(latencies, client.latencies...)
		total.Failures += client.failures
		for node, count := range client.byNode {
			total.ByNode[node] += count
		}
	}
	total.Operations = len(latencies) - total.Failures
	if len(latencies) == 0 {
		return total
	}
	slices.Sort(latencies)
	at := func(share float64) float64 { return latencies[int(share*float64(len(latencies)-1))].Seconds() }
	total.P50Seconds, total.P95Seconds, total.P99Seconds = at(0.5), at(0.95), at(0.99)
	return total
}

func readHandles(file string) []string {
	text, err := os.ReadFile(file)
	check(err)
	var handles []string
	check(json.Unmarshal(text, &handles))
	return handles
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func main() {
	api := flag.String("api", "kv", "kv, kv-pipelined or etcd")
	endpoints := flag.String("endpoints", "", "HOST:PORT of every node, separated by commas")
	kind := flag.String("operation", "write", "write or read")
	keysFile := flag.String("keys", "", "JSON array of what to read: ids for kv, keys in base64 for etcd")
	run := flag.String("run", "", "prefix of the keys that are written")
	count := flag.Int("clients", 50, "requests under way at once")
	duration := flag.Duration("duration", 6*time.Second, "what is measured")
	warmUp := flag.Duration("warm-up", time.Second, "what comes before it")
	flag.Parse()

	// The client leaves the processors to the nodes: it collects its garbage only when it has this much.
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(128 << 20)

	connect, known := map[string]connector{"kv": connectKv, "kv-pipelined": connectPipelined, "etcd": connectEtcd}[*api]
	if !known {
		check(fmt.Errorf("-api %s: requires kv, kv-pipelined or etcd", *api))
	}
	clients := make([][]store, *count)
	for client := range clients {
		for _, endpoint := range strings.Split(*endpoints, ",") {
			clients[client] = append(clients[client], connect(endpoint))
		}
	}
	warm, do := write(*run+"-warm-up"), write(*run)
	if *kind == "read" {
		do = read(readHandles(*keysFile))
		warm = do
	}
	before := load(clients, *warmUp, warm)
	measured := load(clients, *duration, do)
	measured.WarmUpOperations = before.Operations
	check(json.NewEncoder(os.Stdout).Encode(measured))
}
