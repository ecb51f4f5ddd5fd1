// A Docker host hears the broadcasts on a bridge even if it has no address there, unless it filters by reverse path. With that filter,
// an interface without an address accepts nothing.
package main

import (
	"bytes"
	"net"
	"os"
)

// hostHearsBroadcasts runs in the gateway, whose network namespace has begun with the host's settings.
func hostHearsBroadcasts() bool {
	all, _ := os.ReadFile("/proc/sys/net/ipv4/conf/all/rp_filter")
	ofNew, _ := os.ReadFile("/proc/sys/net/ipv4/conf/default/rp_filter")
	return !bytes.ContainsAny(append(all, ofNew...), "12")
}

// closeBridges runs in the host's network namespace, and changes only these interfaces.
func closeBridges(names []string) {
	for _, name := range names {
		link, err := net.InterfaceByName(name)
		must("find the bridge "+name, err)
		must("set rp_filter on "+name, setLooseFilter(link))
	}
}
