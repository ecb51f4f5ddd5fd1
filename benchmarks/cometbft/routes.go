package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"sync/atomic"

	"github.com/cometbft/cometbft/mempool"
	"github.com/cometbft/cometbft/node"
)

// server offers the routes of QR-Avalanche that the benchmark uses, so that one k6 script loads both systems.
// It replaces broadcast_tx_commit, which subscribes to the event bus for each transaction.
type server struct {
	node   *node.Node
	ledger *ledger
	peers  int
	final  atomic.Int64
}

func (s *server) routes() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /transactions", s.submit)
	mux.HandleFunc("GET /ready", s.ready)
	mux.HandleFunc("GET /metrics", s.metrics)
	return mux
}

// submit answers when this process has committed the block with the transaction.
func (s *server) submit(w http.ResponseWriter, r *http.Request) {
	var body request
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	tx := body.encode()
	entry := s.ledger.track(tx)
	// Verifying here keeps that work outside the lock of the mempool's connection.
	if entry.inputs() == nil {
		s.ledger.forget(tx)
		http.Error(w, "the signature is wrong", http.StatusBadRequest)
		return
	}
	if err := s.node.Mempool().CheckTx(tx, nil, mempool.TxInfo{}); err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	select {
	case <-entry.committed:
	case <-r.Context().Done():
		return
	}
	status := "rejected"
	if entry.isFinal {
		status = "final"
		s.final.Add(1)
	}
	w.WriteHeader(http.StatusAccepted)
	fmt.Fprintf(w, `{"status":%q}`, status)
}

func (s *server) ready(w http.ResponseWriter, _ *http.Request) {
	if s.node.Switch().Peers().Size() < s.peers || s.node.ConsensusReactor().WaitSync() || s.node.BlockStore().Height() == 0 {
		w.WriteHeader(http.StatusServiceUnavailable)
	}
}

func (s *server) metrics(w http.ResponseWriter, _ *http.Request) {
	fmt.Fprintf(w, "avalanche_transactions_total{outcome=\"final\"} %d\n", s.final.Load())
}
