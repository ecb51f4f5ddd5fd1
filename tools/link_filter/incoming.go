// Drops or diverts what arrives from given addresses, with tables of nftables. The numbers are those of linux/netfilter/nf_tables.h.
package main

import (
	"bytes"
	"encoding/binary"
	"net/netip"
	"syscall"
)

const (
	subsystem, batchBegin, batchEnd                    = 10, 16, 17
	newTable, deleteTable, newChain, newRule, getRules = 0, 2, 3, 6, 7
	metaInterface, metaFamily                          = 4, 15
	metaEtherType, familyNetdev                        = 1, 5
	equal, unequal                                     = 0, 1
	familyInet, networkHeader, register, loopback      = 1, 1, 1, 1
)

var tableName = "gameday\x00"

// dropIncoming replaces the table in one transaction. It returns the name of the rule that each of its counters belongs to.
func dropIncoming(rules []rule) (names []string, err error) {
	prerouting := nested(4, number(1, 0), number(2, 0))
	batch := encode(request(newTable), request(deleteTable), request(newTable), request(newChain, attribute(3, []byte(tableName)), prerouting))
	add := func(name string, matches []byte) {
		drop := expression("immediate", number(1, 0), nested(2, nested(2, number(1, 0))))
		batch = append(batch, request(newRule, attribute(2, []byte(tableName)), nested(4, matches, expression("counter"), drop))...)
		names = append(names, name)
	}
	for _, each := range rules {
		for _, address := range each.From {
			add(each.Name, encode(loadSource(address), compare(equal, address.AsSlice())))
		}
		for _, address := range each.FromClients {
			port := expression("payload", number(1, register), number(2, transportHeader), number(3, 0), number(4, 2))
			add(each.Name, encode(loadSource(address), compare(equal, address.AsSlice()), port, compare(unequal, []byte{0, 53})))
		}
		others := encode(loadMeta(metaInterface), compare(unequal, uint32(loopback)), loadSource(netip.IPv4Unspecified()))
		for _, address := range each.FromAllBut {
			others = encode(others, compare(unequal, address.AsSlice()[:4]))
		}
		if len(each.FromAllBut) > 0 {
			add(each.Name, others)
		}
	}
	return names, commit(batch)
}

// divertArrivals leads what arrives from these addresses of IPv4 into the device. The filter sends it on over the loopback interface.
func (d *device) divertArrivals(senders []netip.Addr) error {
	ofLinks := func(kind uint16, attributes ...any) []byte {
		whole := request(kind, attributes...)
		whole[syscall.NLMSG_HDRLEN] = familyNetdev
		return whole
	}
	batch := encode(ofLinks(newTable), ofLinks(deleteTable))
	for _, address := range senders {
		link, _ := routeTo(address)
		if link == nil {
			continue
		}
		chain := []byte(link.Name + "\x00")
		ingress := nested(4, number(1, 0), number(2, 0), attribute(3, chain))
		source := expression("payload", number(1, register), number(2, networkHeader), number(3, 12), number(4, 4))
		matches := encode(loadMeta(metaEtherType), compare(equal, []byte{8, 0}), source, compare(equal, address.AsSlice()))
		index := expression("immediate", number(1, register), nested(2, attribute(1, uint32(d.index))))
		divert := nested(4, matches, index, expression("fwd", number(1, register)))
		batch = append(batch, encode(ofLinks(newTable), ofLinks(newChain, attribute(3, chain), ingress), ofLinks(newRule, attribute(2, chain), divert))...)
	}
	return commit(batch)
}

func commit(batch []byte) error {
	header := []byte{0, 0, 0, subsystem}
	_, err := exchange(syscall.NETLINK_NETFILTER, encode(message(batchBegin, 0, header), batch, message(batchEnd, 0, header)))
	return err
}

// countIncoming adds the table's counters to `met`.
func countIncoming(names []string, met map[string]int) {
	listing, err := exchange(syscall.NETLINK_NETFILTER, message(subsystem<<8|getRules, syscall.NLM_F_DUMP, ofTable()))
	must("read the counters of nftables", err)
	counters := bytes.Split(listing, attribute(1, []byte("counter\x00")))[1:]
	if len(counters) != len(names) {
		must("find the rules in nftables", syscall.ENOENT)
	}
	for index, data := range counters {
		// Three headers of attributes and the number of bytes come before the number of packets.
		met[names[index]] += int(binary.BigEndian.Uint64(data[3*4+8:]))
	}
}

// loadSource matches the packets of an address' family, and loads their source.
func loadSource(like netip.Addr) []byte {
	family, offset := syscall.AF_INET, 12
	if like.Is6() {
		family, offset = syscall.AF_INET6, 8
	}
	source := expression("payload", number(1, register), number(2, networkHeader), number(3, offset), number(4, like.BitLen()/8))
	return encode(loadMeta(metaFamily), compare(equal, uint8(family)), source)
}

func loadMeta(key int) []byte {
	return expression("meta", number(1, register), number(2, key))
}

func compare(operator int, value any) []byte {
	return expression("cmp", number(1, register), number(2, operator), nested(3, attribute(1, value)))
}

func expression(name string, attributes ...any) []byte {
	return nested(1, attribute(1, []byte(name+"\x00")), nested(2, attributes...))
}

func request(kind uint16, attributes ...any) []byte {
	return message(subsystem<<8|kind, syscall.NLM_F_CREATE|syscall.NLM_F_APPEND, ofTable(attributes...))
}

func ofTable(attributes ...any) []byte {
	return encode([]byte{familyInet, 0, 0, 0}, attribute(1, []byte(tableName)), encode(attributes...))
}

func nested(kind uint16, attributes ...any) []byte {
	return attribute(kind|syscall.NLA_F_NESTED, encode(attributes...))
}

func number(kind uint16, value int) []byte {
	return attribute(kind, binary.BigEndian.AppendUint32(nil, uint32(value)))
}
