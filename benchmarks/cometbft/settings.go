package main

import (
	"flag"
	"time"

	"github.com/cometbft/cometbft/config"
)

// fastConfig returns CometBFT's settings for a few validators on a fast network, and declares flags for those that depend on
// the load. Every sync stays on: the consensus log, the signer's state, the block store and the state store.
func fastConfig() *config.Config {
	c := config.DefaultConfig()
	c.RPC.ListenAddress = ""
	c.TxIndex.Indexer = "null"
	c.Storage.DiscardABCIResponses = true
	c.Mempool.Recheck = false
	c.Consensus.CreateEmptyBlocks = false

	c.P2P.PexReactor = false
	c.P2P.AddrBookStrict = false
	c.P2P.AllowDuplicateIP = true
	c.P2P.SendRate = 1 << 30
	c.P2P.RecvRate = 1 << 30
	c.P2P.MaxPacketMsgPayloadSize = 128 << 10

	flag.DurationVar(&c.Consensus.TimeoutCommit, "timeout-commit", 0, "consensus.timeout_commit")
	flag.DurationVar(&c.Consensus.PeerGossipSleepDuration, "gossip-sleep", 2*time.Millisecond, "consensus.peer_gossip_sleep_duration")
	flag.DurationVar(&c.P2P.FlushThrottleTimeout, "flush-throttle", 0, "p2p.flush_throttle_timeout")
	return c
}
