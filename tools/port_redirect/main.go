// port-redirect keeps the copy of a Compose project away from the ports that the original publishes. It runs in the network
// namespace of the Docker host. What arrives from the copy's bridges for one of those ports, at any address of the machine, is
// redirected to this program, which relays it to the copy. Traffic from other interfaces is not touched.
//
// Its argument is a `configuration` as JSON. It prints "ready" when the rules are in force, "tcp PORT" at the first connection
// to each port, and "udp" at the first datagram. Datagrams and IPv6 are dropped.
//
// With the arguments `stand-in PORT...` it does another job, which stand_in.go describes.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"time"
)

const lookupTimeout = 5 * time.Second

type configuration struct {
	// Table is the name of the nftables table.
	Table   string
	Bridges []string
	// Hosts are names and addresses of the user's machine, besides the addresses of this namespace.
	Hosts []string
	Ports []portRange
	// Routes maps a TCP port of the original to the copy's port on loopback. A connection without a route is reset.
	Routes map[uint16]uint16
}

type portRange struct {
	Protocol    string
	First, Last uint16
}

func main() {
	if os.Args[1] == "stand-in" {
		standInAt(os.Args[2:])
		return
	}
	var config configuration
	must("read the configuration", json.Unmarshal([]byte(os.Args[1]), &config))
	local := netip.AddrPortFrom(bridgeAddress(config.Bridges), 0)
	tcp, err := net.ListenTCP("tcp4", net.TCPAddrFromAddrPort(local))
	must("listen for TCP", err)
	udp, err := net.ListenUDP("udp4", net.UDPAddrFromAddrPort(local))
	must("listen for UDP", err)
	listeners := map[string]netip.AddrPort{
		"tcp": tcp.Addr().(*net.TCPAddr).AddrPort(),
		"udp": udp.LocalAddr().(*net.UDPAddr).AddrPort(),
	}
	rules := redirectRules(config, machineAddresses(config.Hosts), listeners)
	must("add nftables rules, which needs Linux 5.12 or later", rules.commit())
	fmt.Println("ready")
	go reportDatagram(udp)
	relayConnections(tcp, config.Routes)
}

// bridgeAddress checks that all bridges exist, and returns the IPv4 address of one of them.
func bridgeAddress(bridges []string) (found netip.Addr) {
	for _, name := range bridges {
		bridge, err := net.InterfaceByName(name)
		must("find the bridge "+name, err)
		for _, address := range parseAddresses(bridge.Addrs()) {
			if address.Is4() {
				found = address
			}
		}
	}
	if !found.IsValid() {
		must("listen", errors.New("no bridge has an IPv4 address"))
	}
	return found
}

func machineAddresses(hosts []string) []netip.Addr {
	addresses := parseAddresses(net.InterfaceAddrs())
	for _, host := range hosts {
		ctx, cancel := context.WithTimeout(context.Background(), lookupTimeout)
		found, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
		cancel()
		// A name that does not exist leads nowhere for the copy either.
		var dnsError *net.DNSError
		if !errors.As(err, &dnsError) || !dnsError.IsNotFound {
			must("look up "+host, err)
		}
		addresses = append(addresses, found...)
	}
	return addresses
}

func parseAddresses(networks []net.Addr, err error) (addresses []netip.Addr) {
	must("list the addresses", err)
	for _, network := range networks {
		addresses = append(addresses, netip.MustParsePrefix(network.String()).Addr())
	}
	return addresses
}

func must(action string, err error) {
	if err != nil {
		fmt.Fprintf(os.Stderr, "cannot %s: %v\n", action, err)
		os.Exit(1)
	}
}
