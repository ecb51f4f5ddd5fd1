// The meter counts what a network namespace sends over TCP to each address. It sees no packet and needs no privilege: the kernel lists
// the counts of the open sockets, and announces those of each socket that goes away (see sock_diag(7)).
//
// It answers each line on stdin with a line of JSON, and ends with its stdin.
package main

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"net"
	"net/netip"
	"os"
	"sync"
	"syscall"
)

// These come from linux/sock_diag.h, linux/inet_diag.h and linux/tcp.h.
const (
	// This older request lists IPv4 and IPv6 in one walk of the kernel's table.
	tcpdiagGetsock = 18
	inetDiagInfo   = 2
	// The groups SKNLGRP_INET_TCP_DESTROY and SKNLGRP_INET6_TCP_DESTROY.
	destroyGroups = 1<<0 | 1<<2
	established   = 1
	// ESTABLISHED, FIN_WAIT1, FIN_WAIT2, CLOSE_WAIT, LAST_ACK and CLOSING.
	sendingStates = 1<<1 | 1<<4 | 1<<5 | 1<<8 | 1<<9 | 1<<11
	// Offsets in inet_diag_msg, and its size.
	peerAt, cookieAt, messageSize = 24, 44, 72
	// Offsets in tcp_info.
	bytesAckedAt, bytesSentAt, bytesRetransAt = 120, 200, 208
)

// A reading is a LinkReading of orchestrator/programs/link_filter.ts.
type reading struct {
	Addresses []netip.Addr `json:"addresses"`
	// The payload since the last reading.
	Sent        map[netip.Addr]uint64 `json:"sent"`
	Connections map[netip.Addr]int    `json:"connections"`
}

type socket struct {
	cookie, sent uint64
	peer         netip.Addr
	state        byte
}

type meter struct {
	lock sync.Mutex
	sent map[netip.Addr]uint64
	// What has been counted of each socket that was listed, by its cookie.
	counted map[uint64]uint64
	// Whether announcements came faster than they were read, so that some sockets are gone unnoticed.
	hasMissed bool
}

func runMeter() {
	m := &meter{sent: map[netip.Addr]uint64{}, counted: map[uint64]uint64{}}
	ends, lists := openDiag(destroyGroups), openDiag(0)
	// The kernel cuts this down to its limit.
	_ = syscall.SetsockoptInt(ends, syscall.SOL_SOCKET, syscall.SO_RCVBUF, 8<<20)
	go m.followEnds(ends)
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		must("answer", json.NewEncoder(os.Stdout).Encode(m.read(lists)))
	}
}

func openDiag(groups uint32) int {
	diag, err := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_RAW, syscall.NETLINK_INET_DIAG)
	must("open sock_diag", err)
	must("listen to sock_diag", syscall.Bind(diag, &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK, Groups: groups}))
	return diag
}

func (m *meter) followEnds(diag int) {
	for buffer := make([]byte, 1<<15); ; {
		sockets, _, err := receiveSockets(diag, buffer)
		m.lock.Lock()
		if err == syscall.ENOBUFS {
			m.hasMissed = true
		} else {
			must("follow the sockets", err)
		}
		for _, each := range sockets {
			m.count(each)
			delete(m.counted, each.cookie)
		}
		m.lock.Unlock()
	}
}

// read holds the lock while it lists, so that a socket's end is never counted before its listing.
func (m *meter) read(diag int) reading {
	m.lock.Lock()
	defer m.lock.Unlock()
	request := encode([4]byte{3: 1 << (inetDiagInfo - 1)}, [48]byte{}, uint32(sendingStates), uint32(0))
	kernel := &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK}
	must("ask for the sockets", syscall.Sendto(diag, message(tcpdiagGetsock, syscall.NLM_F_DUMP, request), 0, kernel))
	connections, listed := map[netip.Addr]int{}, map[uint64]bool{}
	for buffer, isDone := make([]byte, 1<<15), false; !isDone; {
		sockets, isLast, err := receiveSockets(diag, buffer)
		must("list the sockets", err)
		isDone = isLast
		for _, each := range sockets {
			m.count(each)
			listed[each.cookie] = true
			if each.state == established {
				connections[each.peer]++
			}
		}
	}
	for cookie := range m.counted {
		if m.hasMissed && !listed[cookie] {
			delete(m.counted, cookie)
		}
	}
	sent := m.sent
	m.sent, m.hasMissed = map[netip.Addr]uint64{}, false
	return reading{ownAddresses(), sent, connections}
}

func (m *meter) count(s socket) {
	if before := m.counted[s.cookie]; s.sent > before {
		m.sent[s.peer] += s.sent - before
		m.counted[s.cookie] = s.sent
	}
}

// receiveSockets reads one datagram, and leaves out the sockets whose peer is on loopback.
func receiveSockets(diag int, buffer []byte) (sockets []socket, isLast bool, err error) {
	length, _, err := syscall.Recvfrom(diag, buffer, 0)
	if err == syscall.EINTR {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	messages, err := syscall.ParseNetlinkMessage(buffer[:length])
	for _, each := range messages {
		if kind := each.Header.Type; kind == syscall.NLMSG_DONE || kind == syscall.NLMSG_ERROR {
			if code := int32(binary.NativeEndian.Uint32(each.Data)); code < 0 {
				return nil, true, syscall.Errno(-code)
			}
			return sockets, true, nil
		}
		if found := parseSocket(each.Data); found.peer.IsGlobalUnicast() {
			sockets = append(sockets, found)
		}
	}
	return sockets, false, err
}

func parseSocket(data []byte) socket {
	found := socket{cookie: binary.NativeEndian.Uint64(data[cookieAt:]), state: data[1]}
	if data[0] == syscall.AF_INET {
		found.peer = netip.AddrFrom4([4]byte(data[peerAt:]))
	} else {
		found.peer = netip.AddrFrom16([16]byte(data[peerAt:])).Unmap()
	}
	for rest := data[messageSize:]; len(rest) >= syscall.SizeofRtAttr; {
		length := max(int(binary.NativeEndian.Uint16(rest)), syscall.SizeofRtAttr)
		if binary.NativeEndian.Uint16(rest[2:]) == inetDiagInfo {
			found.sent = payloadOf(rest[syscall.SizeofRtAttr:length])
		}
		rest = rest[min(len(rest), (length+3)&^3):]
	}
	return found
}

// payloadOf counts each byte once, however often it was sent. Linux before 4.19 only knows what the peer has acknowledged.
func payloadOf(info []byte) uint64 {
	if len(info) < bytesRetransAt+8 {
		return binary.NativeEndian.Uint64(info[bytesAckedAt:])
	}
	return binary.NativeEndian.Uint64(info[bytesSentAt:]) - binary.NativeEndian.Uint64(info[bytesRetransAt:])
}

func ownAddresses() []netip.Addr {
	own := []netip.Addr{}
	// The listing can fail while an interface goes away. The next reading then has the addresses.
	addresses, _ := net.InterfaceAddrs()
	for _, each := range addresses {
		if prefix, err := netip.ParsePrefix(each.String()); err == nil && prefix.Addr().IsGlobalUnicast() {
			own = append(own, prefix.Addr())
		}
	}
	return own
}
