// The relay takes what the rules redirect, and passes connections on to the copy.
package main

import (
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"syscall"
	"time"
)

// soOriginalDst is the socket option for the destination that a connection had before NAT.
const soOriginalDst = 80

const acceptPause = 100 * time.Millisecond

func relayConnections(listener *net.TCPListener, routes map[uint16]uint16) {
	seen := map[uint16]bool{}
	for {
		client, err := listener.AcceptTCP()
		if err != nil {
			// The rules end with this process, so it must survive a lack of file descriptors.
			time.Sleep(acceptPause)
			continue
		}
		port := originalPort(client)
		if !seen[port] {
			seen[port] = true
			fmt.Println("tcp", port)
		}
		if target, ok := routes[port]; ok {
			go relay(client, target)
		} else {
			reset(client)
		}
	}
}

// originalPort returns the port that the client has asked for, or 0 if that is unknown.
func originalPort(client *net.TCPConn) (port uint16) {
	raw, err := client.SyscallConn()
	if err != nil {
		return 0
	}
	raw.Control(func(socket uintptr) {
		// The package syscall has no getsockopt for a sockaddr_in. This one has a buffer that is large enough.
		if option, err := syscall.GetsockoptIPv6Mreq(int(socket), syscall.SOL_IP, soOriginalDst); err == nil {
			port = binary.BigEndian.Uint16(option.Multiaddr[2:])
		}
	})
	return port
}

func relay(client *net.TCPConn, port uint16) {
	server, err := net.DialTCP("tcp4", nil, &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: int(port)})
	if err != nil {
		reset(client)
		return
	}
	defer client.Close()
	defer server.Close()
	sent := make(chan struct{})
	go func() {
		forward(server, client)
		close(sent)
	}()
	forward(client, server)
	<-sent
}

// forward copies one direction of a connection, and passes on how it ended.
func forward(to, from *net.TCPConn) {
	if _, err := io.Copy(to, from); err != nil {
		reset(to)
		return
	}
	to.CloseWrite()
}

func reset(connection *net.TCPConn) {
	connection.SetLinger(0)
	connection.Close()
}

func reportDatagram(socket *net.UDPConn) {
	if _, err := socket.Read(make([]byte, 1)); err == nil {
		fmt.Println("udp")
	}
}
