// A small primary-backup key-value store with views, in which -bug plants one defect. See README.md.
package main

import (
	"flag"
	"log"
	"net"
	"os"
	"os/signal"
	"regexp"
	"runtime"
	"strings"
	"syscall"
)

// The planted defects. bugs.ts describes each.
const (
	checkpointHasLastIndex = "n1"
	lateReplyIsUsed        = "n2"
	longestLogWins         = "n3"
	viewIsWrittenInPlace   = "n4"
	readsDoNotWaitForView  = "n5"
	backupDoesNotSync      = "n6"
	unknownOutcomeIsFalse  = "n7"
	wholeJournalIsApplied  = "n8"
)

var bug = flag.String("bug", "none", "the id of the bug to plant")

func main() {
	id := flag.Int("id", -1, "the node's position in -peers, from 0")
	directory := flag.String("data", "", "the data directory")
	clientAddress := flag.String("client", "", "HOST:PORT for clients")
	list := flag.String("peers", "", "HOST:PORT,… of all nodes")
	flag.Parse()

	// One lock guards nearly all the work, and many clusters share a machine.
	runtime.GOMAXPROCS(1)
	log.SetFlags(log.LstdFlags | log.Lmicroseconds | log.LUTC)
	peers := strings.Split(*list, ",")
	if *id < 0 || *id >= len(peers) || *directory == "" || *clientAddress == "" {
		log.Fatal("FATAL: -id, -data, -client and -peers are required")
	}
	if !regexp.MustCompile(`^(none|n[1-8])$`).MatchString(*bug) {
		log.Fatalf("FATAL: -bug %q is neither none nor one of n1 to n8", *bug)
	}
	must(os.MkdirAll(*directory, 0o755), "make the data directory")
	must(os.Chdir(*directory), "enter the data directory")

	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, syscall.SIGINT)
	n := newNode(*id, peers)
	go accept(peers[*id], n.servePeer)
	go accept(*clientAddress, n.serveClient)
	go n.watch()
	go n.appendProposals()
	log.Printf("INFO: stopping at the signal %v", <-stop)
}

func accept(address string, serve func(net.Conn)) {
	listener, err := net.Listen("tcp", address)
	must(err, "listen")
	log.Printf("INFO: listening on %s", address)
	for {
		connection, err := listener.Accept()
		must(err, "accept a connection")
		go serve(connection)
	}
}

// must ends the process on an error. After a failed write or sync, only recovery can tell what the disk holds.
func must(err error, action string) {
	if err != nil {
		log.Fatalf("FATAL: cannot %s: %v", action, err)
	}
}
