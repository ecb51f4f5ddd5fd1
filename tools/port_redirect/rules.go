// The rules that redirect the copy's traffic. `nft list ruleset` shows them during a run.
package main

import (
	"net/netip"
	"syscall"
)

// natPriority puts the rules before Docker's own destination NAT, which has -100.
const natPriority = -110

var protocolNumbers = map[string]byte{
	"tcp":  syscall.IPPROTO_TCP,
	"udp":  syscall.IPPROTO_UDP,
	"sctp": syscall.IPPROTO_SCTP,
}

// redirectRules returns a table whose chains check the bridge, the address and the port in turn.
func redirectRules(config configuration, machine []netip.Addr, listeners map[string]netip.AddrPort) *table {
	rules := newTable(config.Table)
	rules.addChain("redirected")
	for protocol, listener := range listeners {
		rules.addRule("redirected", isFamily(familyIPv4), isProtocol(protocolNumbers[protocol]), dnat(listener))
	}
	rules.addRule("redirected", drop())

	rules.addChain("to_machine")
	for _, ports := range config.Ports {
		protocol := protocolNumbers[ports.Protocol]
		rules.addRule("to_machine", isProtocol(protocol), hasPortIn(ports.First, ports.Last), jump("redirected"))
	}

	rules.addChain("from_copy")
	for _, address := range machine {
		rules.addRule("from_copy", hasDestination(address.Unmap()), jump("to_machine"))
	}

	rules.addPreroutingChain("prerouting", natPriority)
	for _, bridge := range config.Bridges {
		rules.addRule("prerouting", comesFrom(bridge), jump("from_copy"))
	}
	return rules
}
