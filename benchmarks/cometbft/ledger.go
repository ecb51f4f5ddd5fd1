package main

import (
	"context"
	"slices"
	"sync"

	abci "github.com/cometbft/cometbft/abci/types"
)

const codeRejected = 1

// ledger is an ABCI application with QR-Avalanche's rules: a transaction needs a valid signature, and an input is spent once.
// Its state is in memory. CometBFT syncs each block before it is applied, and would replay the blocks after a restart.
type ledger struct {
	abci.BaseApplication
	spent map[string]bool
	// applied holds the transactions of the block that is being committed.
	applied []*pending

	mutex   sync.Mutex
	pending map[string]*pending
}

// pending is a transaction that this process has seen, and that is in no block yet.
type pending struct {
	// inputs verifies the signature on its first call, so a process verifies each transaction once.
	inputs func() []string
	// committed is closed when isFinal is known.
	committed chan struct{}
	isFinal   bool
}

func newLedger() *ledger {
	return &ledger{spent: map[string]bool{}, pending: map[string]*pending{}}
}

func (l *ledger) track(tx []byte) *pending {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	entry := l.pending[string(tx)]
	if entry == nil {
		inputs := sync.OnceValue(func() []string { return verify(tx) })
		entry = &pending{inputs: inputs, committed: make(chan struct{})}
		l.pending[string(tx)] = entry
	}
	return entry
}

func (l *ledger) forget(tx []byte) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	delete(l.pending, string(tx))
}

func (l *ledger) CheckTx(_ context.Context, request *abci.RequestCheckTx) (*abci.ResponseCheckTx, error) {
	if l.track(request.Tx).inputs() == nil {
		l.forget(request.Tx)
		return &abci.ResponseCheckTx{Code: codeRejected}, nil
	}
	return &abci.ResponseCheckTx{}, nil
}

// FinalizeBlock returns no application hash, since CometBFT would follow each change of it with an empty block.
func (l *ledger) FinalizeBlock(_ context.Context, block *abci.RequestFinalizeBlock) (*abci.ResponseFinalizeBlock, error) {
	results := make([]*abci.ExecTxResult, len(block.Txs))
	for i, tx := range block.Txs {
		entry := l.track(tx)
		entry.isFinal = l.spend(entry.inputs())
		l.forget(tx)
		l.applied = append(l.applied, entry)
		results[i] = &abci.ExecTxResult{}
		if !entry.isFinal {
			results[i].Code = codeRejected
		}
	}
	return &abci.ResponseFinalizeBlock{TxResults: results}, nil
}

func (l *ledger) Commit(context.Context, *abci.RequestCommit) (*abci.ResponseCommit, error) {
	for _, entry := range l.applied {
		close(entry.committed)
	}
	l.applied = nil
	return &abci.ResponseCommit{}, nil
}

func (l *ledger) spend(inputs []string) bool {
	if inputs == nil || slices.ContainsFunc(inputs, func(input string) bool { return l.spent[input] }) {
		return false
	}
	for _, input := range inputs {
		l.spent[input] = true
	}
	return true
}
