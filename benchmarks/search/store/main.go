// A small replicated key-value store on etcd's Raft library, in which -bug plants one defect. See README.md.
package main

import (
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"os/signal"
	"runtime"
	"strconv"
	"strings"
	"syscall"

	"go.etcd.io/raft/v3"
)

type config struct {
	id          uint64
	directory   string
	peerAddress string
	// The peer addresses of the founding members by id. It is empty for a node that joins.
	founders map[uint64]string
	bug      bug
}

func main() {
	id := flag.Uint64("id", 0, "the node's id, which no other member has ever had")
	directory := flag.String("data", "", "the data directory")
	clientAddress := flag.String("client", "", "HOST:PORT for clients")
	peerAddress := flag.String("peer", "", "HOST:PORT for the other members")
	found := flag.String("found", "", "ID=HOST:PORT,… of the founding members; without it the node waits to be added")
	bugID := flag.String("bug", "none", "the id of the bug to plant")
	flag.Parse()

	// One goroutine does nearly all the work, and many clusters share a machine.
	runtime.GOMAXPROCS(1)
	log.SetFlags(log.LstdFlags | log.Lmicroseconds | log.LUTC)
	raft.SetLogger(&raft.DefaultLogger{Logger: log.Default()})
	if *id == 0 || *directory == "" || *clientAddress == "" || *peerAddress == "" {
		log.Fatal("FATAL: -id, -data, -client and -peer are required")
	}
	planted, err := parseBug(*bugID)
	must(err, "read -bug")
	founders, err := parseFounders(*found)
	must(err, "read -found")

	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, syscall.SIGINT)
	n := newNode(config{*id, *directory, *peerAddress, founders, planted})
	go accept(*peerAddress, n.transport.receive)
	go accept(*clientAddress, func(connection net.Conn) { serveClient(connection, n.requests) })
	n.run(stop)
}

func parseFounders(list string) (map[uint64]string, error) {
	founders := map[uint64]string{}
	for member := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' }) {
		name, address, _ := strings.Cut(member, "=")
		id, err := strconv.ParseUint(name, 10, 64)
		if err != nil || address == "" {
			return nil, fmt.Errorf("%q is not ID=HOST:PORT", member)
		}
		founders[id] = address
	}
	return founders, nil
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
