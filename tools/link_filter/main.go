// The link filter runs in the network namespace of a container or a node, and drops or delays the packets that are sent from there to
// given addresses of IPv4. A route leads those packets into a device that it reads, so it needs no netem, and it strikes open connections.
// It can also drop what arrives, or lead it into the device, which needs nf_tables.
//
// Each line on stdin is a JSON list of the rules that hold from now on. Once they hold, a line on stdout says how many packets
// each rule has met so far. The filter ends with its stdin, and removes the device and its routes.
//
// With the argument `meter`, the program changes nothing and only counts: see meter.go. With `gateway`, it is the router of the
// copy of a Compose project: see gateway.go. With `close`, it keeps that copy's broadcasts from the host: see bridges.go. With `guard`, it ends
// a command in a container: see command_guard.go. With `volumes`, it holds and fills volumes in memory: see volumes.go.
// With `calls`, it relays the connections to a member through Gameday, for HTTP faults: see calls.go.
package main

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"math/rand"
	"net/netip"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"
)

// A queue holds at most this many packets, about 100 MB. Further ones are lost, as in a router.
const packetsMax = 65536

// A limit lets one second's bytes through at once, and two packets of full size, so that one passes at any rate.
const burstBytes = 3000

// A rule is a FilterRule of orchestrator/programs/link_filter.ts.
type rule struct {
	Name                                        string
	To, Arriving, From, FromClients, FromAllBut []netip.Addr
	Ports                                       []uint16
	Loss, DelayMs, JitterMs, BytesPerSecond     float64
}

// A way is one direction between this namespace and an address.
type way struct {
	address    netip.Addr
	isArriving bool
}

// A bucket has the bytes that a limit has let through, less those that its rate has paid for since.
type bucket struct {
	bytes float64
	at    time.Time
}

type heldPacket struct {
	bytes []byte
	due   time.Time
}

// A peer is a way that a rule names, or has named.
type peer struct {
	rules []rule
	// The jitter and the limit of each rule, by its name.
	drifts  map[string]*drift
	buckets map[string]bucket
	exit    *exit
	// While it has packets, `forward` runs.
	queue []heldPacket
	// Closing this channel releases the packets that are held.
	released chan struct{}
}

type filter struct {
	device *device
	lock   sync.Mutex
	peers  map[way]*peer
	met    map[string]int
	// The rule of each counter in nftables.
	incoming []string
	// Whether nftables has ever led arriving packets into the device.
	hasArrivals bool
}

func main() {
	if len(os.Args) > 2 && os.Args[1] == "guard" {
		runGuard(os.Args[2])
		return
	}
	if len(os.Args) > 2 && os.Args[1] == "volumes" {
		runVolumes(os.Args[2:])
		return
	}
	if slices.Contains(os.Args, "meter") {
		runMeter()
		return
	}
	if slices.Contains(os.Args, "gateway") {
		runGateway()
		return
	}
	if slices.Contains(os.Args, "calls") {
		runCallRelay()
		return
	}
	if len(os.Args) > 1 && os.Args[1] == "close" {
		closeBridges(os.Args[2:])
		return
	}
	f := &filter{device: openDevice(), peers: map[way]*peer{}, met: map[string]int{}}
	// A filter that was killed has left its table. A kernel without nf_tables has none.
	_, _ = dropIncoming(nil)
	_ = f.device.divertArrivals(nil)
	go f.receive()
	input := json.NewDecoder(os.Stdin)
	for {
		var rules []rule
		err := input.Decode(&rules)
		if err == io.EOF {
			_, _ = dropIncoming(nil)
			_ = f.device.divertArrivals(nil)
			removeDevice()
			return
		}
		must("read the rules", err)
		f.apply(rules)
	}
}

func must(action string, err error) {
	if err != nil {
		fmt.Fprintf(os.Stderr, "cannot %s: %v\n", action, err)
		os.Exit(1)
	}
}

// apply replaces the rules, and answers with the counts.
func (f *filter) apply(rules []rule) {
	f.lock.Lock()
	defer f.lock.Unlock()
	if f.device.isGone.Load() {
		must("read packets", syscall.ENETDOWN)
	}
	f.divert(rules)
	if f.incoming != nil {
		countIncoming(f.incoming, f.met)
	}
	if f.incoming != nil || slices.ContainsFunc(rules, func(each rule) bool { return len(each.From)+len(each.FromClients)+len(each.FromAllBut) > 0 }) {
		names, err := dropIncoming(rules)
		must("add rules to nftables", err)
		f.incoming = names
	}
	must("answer", json.NewEncoder(os.Stdout).Encode(f.met))
}

// divert leads the packets of the rules' ways into the device, and no others.
func (f *filter) divert(rules []rule) {
	wanted := map[way][]rule{}
	for _, each := range rules {
		for isArriving, addresses := range map[bool][]netip.Addr{false: each.To, true: each.Arriving} {
			for _, address := range addresses {
				wanted[way{address, isArriving}] = append(wanted[way{address, isArriving}], each)
			}
		}
	}
	for each, known := range f.peers {
		if known.rules != nil && wanted[each] == nil {
			known.rules = nil
			close(known.released)
			known.released = make(chan struct{})
			if !each.isArriving {
				f.device.restore(each.address)
			}
		}
	}
	var senders []netip.Addr
	for each, own := range wanted {
		if f.peers[each] == nil {
			f.peers[each] = &peer{drifts: map[string]*drift{}, buckets: map[string]bucket{}, exit: openExit(), released: make(chan struct{})}
		}
		f.peers[each].rules = own
		if each.isArriving {
			senders = append(senders, each.address)
		} else {
			f.device.divert(each.address, f.peers[each].exit)
		}
	}
	if f.hasArrivals = f.hasArrivals || senders != nil; f.hasArrivals {
		must("lead arriving packets into the filter, which needs the kernel's nft_fwd_netdev", f.device.divertArrivals(senders))
	}
}

// receive drops or queues each packet that was led into the device.
func (f *filter) receive() {
	for {
		packet := f.device.read()
		f.lock.Lock()
		f.take(packet)
		f.lock.Unlock()
	}
}

func (f *filter) take(packet []byte) {
	to, isLeaving := f.peers[way{netip.AddrFrom4([4]byte(packet[16:])), false}]
	if !isLeaving {
		to = f.peers[way{netip.AddrFrom4([4]byte(packet[12:])), true}]
	}
	if to == nil {
		return
	}
	port, now := portOf(packet), time.Now()
	rules := slices.DeleteFunc(slices.Clone(to.rules), func(each rule) bool { return slices.Contains(each.Ports, port) == isLeaving })
	if len(rules) == 0 && to.rules != nil {
		// It is for the other end to strike, and must not wait behind held packets.
		to.exit.send(packet)
	} else if delay, passes := f.treat(to, rules, len(packet), now); passes && len(to.queue) < packetsMax {
		if to.queue = append(to.queue, heldPacket{packet, now.Add(delay)}); len(to.queue) == 1 {
			go f.forward(to)
		}
	}
}

// portOf returns the port that a packet is for, or 0 if it does not say.
func portOf(packet []byte) uint16 {
	start, isLaterFragment := int(packet[0]&0xf)*4, binary.BigEndian.Uint16(packet[6:])&0x1fff != 0
	if isLaterFragment || len(packet) < start+4 || packet[9] == syscall.IPPROTO_ICMP {
		return 0
	}
	return binary.BigEndian.Uint16(packet[start+2:])
}

// exceeds says whether a packet is beyond the rate of a rule. If not, it uses up its share.
func (to *peer) exceeds(limit rule, size int, now time.Time) bool {
	last := to.buckets[limit.Name]
	bytes := max(0, last.bytes-now.Sub(last.at).Seconds()*limit.BytesPerSecond)
	// Packets arrive in full size, which may be more than any burst.
	if bytes > 0 && bytes+float64(size) > limit.BytesPerSecond+burstBytes {
		return true
	}
	to.buckets[limit.Name] = bucket{bytes + float64(size), now}
	return false
}

// treat counts a packet. The first rule that drops it hides it from all others, and delays add up.
func (f *filter) treat(to *peer, rules []rule, size int, now time.Time) (delay time.Duration, passes bool) {
	for _, each := range rules {
		if rand.Float64() < each.Loss || each.BytesPerSecond > 0 && to.exceeds(each, size, now) {
			f.met[each.Name]++
			return 0, false
		}
	}
	for _, each := range rules {
		if each.Loss > 0 || each.BytesPerSecond > 0 {
			continue
		}
		f.met[each.Name]++
		if to.drifts[each.Name] == nil {
			to.drifts[each.Name] = &drift{}
		}
		delay += duration(each.DelayMs) + to.drifts[each.Name].next(now, duration(each.JitterMs))
	}
	return delay, true
}

func duration(ms float64) time.Duration {
	return time.Duration(ms * float64(time.Millisecond))
}

// forward sends a peer's packets when they are due. It keeps their order, because TCP takes a change of order for a loss.
func (f *filter) forward(to *peer) {
	f.lock.Lock()
	defer f.lock.Unlock()
	for len(to.queue) > 0 {
		packet, isStruck, released := to.queue[0], to.rules != nil, to.released
		f.lock.Unlock()
		if wait := time.Until(packet.due); isStruck && wait > 0 {
			timer := time.NewTimer(wait)
			select {
			case <-timer.C:
			case <-released:
				timer.Stop()
			}
		}
		to.exit.send(packet.bytes)
		f.lock.Lock()
		to.queue = to.queue[1:]
	}
}
