// A validator of CometBFT with a built-in application, for `gameday bench cometbft`.
// Its keys follow from its number, so it is fit for nothing but a benchmark.
package main

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/crypto"
	"github.com/cometbft/cometbft/crypto/ed25519"
	"github.com/cometbft/cometbft/crypto/mldsa65"
	cometlog "github.com/cometbft/cometbft/libs/log"
	"github.com/cometbft/cometbft/node"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/privval"
	"github.com/cometbft/cometbft/proxy"
	"github.com/cometbft/cometbft/types"
)

var (
	process = flag.Int("process", 0, "this validator's place in -peers")
	peers   = flag.String("peers", "", "host:port of all validators, separated by commas")
	listen  = flag.String("listen", "127.0.0.1:8090", "host:port for clients")
	home    = flag.String("home", "", "a new directory for the data")
	keyType = flag.String("key-type", mldsa65.KeyType, "the validators' signatures: "+mldsa65.KeyType+" or "+ed25519.KeyType)
)

func main() {
	settings := fastConfig()
	flag.Parse()
	// Trades memory for CPU time.
	debug.SetGCPercent(400)
	addresses := strings.Split(*peers, ",")
	settings.SetRoot(*home)
	config.EnsureRoot(*home)
	settings.P2P.ListenAddress = "tcp://" + addresses[*process]
	settings.P2P.PersistentPeers = peersToDial(addresses)
	check(settings.ValidateBasic())

	application := newLedger()
	validator, err := node.NewNode(
		settings,
		privval.NewFilePV(validatorKey(*process), settings.PrivValidatorKeyFile(), settings.PrivValidatorStateFile()),
		nodeKey(*process),
		proxy.NewConnSyncLocalClientCreator(application),
		func() (*types.GenesisDoc, error) { return genesis(len(addresses)) },
		config.DefaultDBProvider,
		node.DefaultMetricsProvider(settings.Instrumentation),
		cometlog.NewFilter(cometlog.NewTMLogger(os.Stderr), cometlog.AllowError()),
	)
	check(err)
	check(validator.Start())
	front := &server{node: validator, ledger: application, peers: len(addresses) - 1}
	check(http.ListenAndServe(*listen, front.routes()))
}

// peersToDial lists the validators before this one, so that no two dial each other at once.
func peersToDial(addresses []string) string {
	var earlier []string
	for i, address := range addresses[:*process] {
		earlier = append(earlier, p2p.IDAddressString(nodeKey(i).ID(), address))
	}
	return strings.Join(earlier, ",")
}

func genesis(validators int) (*types.GenesisDoc, error) {
	document := &types.GenesisDoc{
		ChainID:         "bench",
		GenesisTime:     time.Unix(1, 0).UTC(),
		ConsensusParams: types.DefaultConsensusParams(),
	}
	document.ConsensusParams.Validator.PubKeyTypes = []string{*keyType}
	for i := range validators {
		document.Validators = append(document.Validators, types.GenesisValidator{PubKey: validatorKey(i).PubKey(), Power: 1})
	}
	return document, document.ValidateAndComplete()
}

func nodeKey(index int) *p2p.NodeKey {
	return &p2p.NodeKey{PrivKey: ed25519.GenPrivKeyFromSecret(fmt.Append(nil, "node ", index))}
}

func validatorKey(index int) crypto.PrivKey {
	seed := sha256.Sum256(fmt.Append(nil, "validator ", index))
	if *keyType == ed25519.KeyType {
		return ed25519.GenPrivKeyFromSecret(seed[:])
	}
	key, err := mldsa65.GenPrivKeyFromSeed(seed[:])
	check(err)
	return key
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
