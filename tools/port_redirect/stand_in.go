// The stand-in takes connections in a network of the copy, and passes them to Gameday through its standard input and output.
// That way is open wherever Docker runs, whatever the firewall.
//
// Each line in either direction is the number of a connection, a space, and data in Base64. A line without data closes it.
package main

import (
	"bufio"
	"encoding/base64"
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const chunkBytes = 32 << 10

// writeTimeout bounds the time for which a paused client holds up the answers to the others.
const writeTimeout = time.Second

type standIn struct {
	count   atomic.Uint64
	clients sync.Map
}

// standInAt listens on the ports until the standard input ends.
func standInAt(ports []string) {
	var relay standIn
	for _, port := range ports {
		listener, err := net.Listen("tcp", ":"+port)
		must("listen on port "+port, err)
		go relay.accept(listener)
	}
	fmt.Println("ready")
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		relay.answer(lines.Text())
	}
}

func (relay *standIn) accept(listener net.Listener) {
	for {
		if client, err := listener.Accept(); err == nil {
			go relay.pass(fmt.Sprint(relay.count.Add(1)), client)
		} else {
			time.Sleep(acceptPause)
		}
	}
}

// pass prints what a client sends. Each line is one write, so the lines of different clients do not mix.
func (relay *standIn) pass(id string, client net.Conn) {
	relay.clients.Store(id, client)
	defer relay.clients.Delete(id)
	defer client.Close()
	chunk := make([]byte, chunkBytes)
	for {
		size, _ := client.Read(chunk)
		fmt.Println(id, base64.StdEncoding.EncodeToString(chunk[:size]))
		if size == 0 {
			return
		}
	}
}

func (relay *standIn) answer(line string) {
	id, encoded, _ := strings.Cut(line, " ")
	found, isOpen := relay.clients.Load(id)
	if !isOpen {
		return
	}
	client := found.(net.Conn)
	data, _ := base64.StdEncoding.DecodeString(encoded)
	client.SetWriteDeadline(time.Now().Add(writeTimeout))
	if _, err := client.Write(data); err != nil || len(data) == 0 {
		client.Close()
	}
}
