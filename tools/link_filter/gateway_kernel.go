// The gateway's calls to Linux. They change only its own network namespace.
package main

import (
	"bytes"
	"encoding/binary"
	"errors"
	"net"
	"net/netip"
	"os"
	"regexp"
	"syscall"
	"time"
)

// These come from linux/netfilter/nf_tables.h and nfnetlink_conntrack.h.
const (
	metaProtocol, destinationNAT, natPriority = 16, 1, -100
	getConnection, originalTuple, replyTuple  = 1<<8 | 1, 1, 2
)

// takeAllTraffic takes the routers' addresses, and leads all that arrives from the networks to the listener for its protocol.
func takeAllTraffic(networks []network, listeners map[uint8]net.Addr) {
	prerouting := nested(4, number(1, 0), number(2, natPriority))
	batch := encode(request(newTable), request(newChain, attribute(3, []byte(tableName)), prerouting, attribute(7, []byte("nat\x00"))))
	assertUnused(networks)
	for _, each := range networks {
		link, _ := linkTo(each.Own.Addr())
		if each.Router.IsValid() {
			header := syscall.IfAddrmsg{Family: syscall.AF_INET, Prefixlen: 32, Index: uint32(link.Index)}
			must("become the router", ask(syscall.RTM_NEWADDR, syscall.NLM_F_CREATE, header, attribute(syscall.IFA_LOCAL, each.Router.As4())))
		}
		for protocol, listener := range listeners {
			arrives := encode(loadMeta(metaInterface), compare(equal, uint32(link.Index)), loadMeta(metaProtocol), compare(equal, protocol))
			batch = encode(batch, request(newRule, attribute(2, []byte(tableName)), nested(4, arrives, redirectTo(addressOf(listener)))))
		}
	}
	must("add the rules of nftables", commit(batch))
}

// assertUnused ends the program if a router's address is in use. Docker has then given it to the host, and the copy is not sealed.
func assertUnused(networks []network) {
	for _, each := range networks {
		if probe, err := net.DialUDP("udp4", nil, &net.UDPAddr{IP: each.Router.AsSlice(), Port: 9}); err == nil {
			probe.Write(nil)
			probe.Close()
		}
	}
	time.Sleep(20 * time.Millisecond)
	neighbours, err := os.ReadFile("/proc/net/arp")
	must("read the neighbours", err)
	for _, each := range networks {
		if regexp.MustCompile(`\n` + regexp.QuoteMeta(each.Router.String()) + ` +0x1 +0x2 `).Match(neighbours) {
			must("become the router", errors.New(each.Router.String()+" is in use: this Docker ignores the network option inhibit_ipv4"))
		}
	}
}

func redirectTo(to netip.AddrPort) []byte {
	store := func(place int, value any) []byte {
		return expression("immediate", number(1, place), nested(2, attribute(1, value)))
	}
	nat := expression("nat", number(1, destinationNAT), number(2, syscall.AF_INET), number(3, register), number(5, register+1))
	return encode(store(register, to.Addr().As4()), store(register+1, portBytes(to)), nat)
}

// originalDestination asks the kernel where a client wanted to go before it was redirected.
func originalDestination(client net.Conn, protocol uint8) (netip.AddrPort, error) {
	from, to := addressOf(client.LocalAddr()), addressOf(client.RemoteAddr())
	addresses := nested(1, attribute(1, from.Addr().As4()), attribute(2, to.Addr().As4()))
	ports := nested(2, attribute(1, protocol), attribute(2, portBytes(from)), attribute(3, portBytes(to)))
	question := encode([]byte{syscall.AF_INET, 0, 0, 0}, nested(replyTuple, addresses, ports))
	answer, err := exchange(syscall.NETLINK_NETFILTER, message(getConnection, 0, question))
	if err != nil || len(answer) == 0 {
		return netip.AddrPort{}, syscall.ENOENT
	}
	original := answer[syscall.NLMSG_HDRLEN+4:]
	address, _ := netip.AddrFromSlice(valueAt(original, originalTuple, 1, 2))
	return netip.AddrPortFrom(address, binary.BigEndian.Uint16(valueAt(original, originalTuple, 2, 3))), nil
}

// valueAt returns the value of a nested attribute of netlink.
func valueAt(data []byte, path ...uint16) []byte {
	for len(path) > 0 {
		var header syscall.RtAttr
		must("read the kernel's answer", binary.Read(bytes.NewReader(data), binary.NativeEndian, &header))
		if header.Type&^syscall.NLA_F_NESTED == path[0] {
			data, path = data[syscall.SizeofRtAttr:header.Len], path[1:]
		} else {
			data = data[(header.Len+3)&^3:]
		}
	}
	return data
}

func portBytes(address netip.AddrPort) []byte {
	return binary.BigEndian.AppendUint16(nil, address.Port())
}
