// The netlink messages of nftables, with the numbers of linux/netfilter/nf_tables.h. The program is built on the user's machine,
// without downloads, so it uses only the standard library.
package main

import (
	"bytes"
	"encoding/binary"
	"net/netip"
	"syscall"
)

const (
	subsystem  = 10
	batchBegin = 16
	batchEnd   = 17

	messageNewTable = 0
	messageNewChain = 3
	messageNewRule  = 6

	familyInet = 1
	familyIPv4 = 2
	familyIPv6 = 10

	// tableOwner makes the kernel delete a table when its socket closes, also after a SIGKILL.
	tableOwner     = 2
	hookPrerouting = 0
	destinationNAT = 1

	metaInterfaceName = 6
	metaFamily        = 15
	metaProtocol      = 16

	networkHeader   = 1
	transportHeader = 2

	equal   = 0
	atMost  = 3
	atLeast = 5

	verdictDrop = 0
	verdictJump = -3

	verdictRegister = 0
	firstRegister   = 1
	secondRegister  = 2
)

// A table collects the messages that create it.
type table struct {
	name     string
	messages []byte
}

func newTable(name string) *table {
	t := &table{name: name}
	t.add(messageNewTable, number(2, tableOwner))
	return t
}

func (t *table) addChain(name string) {
	t.add(messageNewChain, text(3, name))
}

func (t *table) addPreroutingChain(name string, priority int32) {
	hook := nested(4, number(1, hookPrerouting), number(2, priority))
	t.add(messageNewChain, text(3, name), hook, text(7, "nat"))
}

func (t *table) addRule(chain string, expressions ...[]byte) {
	t.add(messageNewRule, text(2, chain), nested(4, expressions...))
}

func (t *table) add(kind uint16, attributes ...[]byte) {
	body := join([]byte{familyInet, 0, 0, 0}, text(1, t.name), join(attributes...))
	t.messages = append(t.messages, message(subsystem<<8|kind, syscall.NLM_F_CREATE|syscall.NLM_F_APPEND, body)...)
}

// commit creates the table in one transaction. The socket stays open, since it owns the table.
func (t *table) commit() error {
	socket, err := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_RAW, syscall.NETLINK_NETFILTER)
	if err != nil {
		return err
	}
	header := []byte{0, 0, 0, subsystem}
	batch := join(message(batchBegin, 0, header), t.messages, message(batchEnd, 0, header))
	if err := syscall.Sendto(socket, batch, 0, &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK}); err != nil {
		return err
	}
	// The kernel handles the batch before sendto returns, and answers only with errors.
	answer := make([]byte, 4096)
	_, _, err = syscall.Recvfrom(socket, answer, syscall.MSG_DONTWAIT)
	if err == syscall.EAGAIN {
		return nil
	}
	if err != nil {
		return err
	}
	return syscall.Errno(-int32(binary.NativeEndian.Uint32(answer[syscall.NLMSG_HDRLEN:])))
}

func comesFrom(bridge string) []byte {
	name := make([]byte, syscall.IFNAMSIZ)
	copy(name, bridge)
	return hasMeta(metaInterfaceName, name)
}

func isFamily(family byte) []byte {
	return hasMeta(metaFamily, []byte{family})
}

func isProtocol(protocol byte) []byte {
	return hasMeta(metaProtocol, []byte{protocol})
}

func hasDestination(address netip.Addr) []byte {
	if address.Is4() {
		return join(isFamily(familyIPv4), load(networkHeader, 16, 4), compare(equal, address.AsSlice()))
	}
	return join(isFamily(familyIPv6), load(networkHeader, 24, 16), compare(equal, address.AsSlice()))
}

func hasPortIn(first, last uint16) []byte {
	return join(load(transportHeader, 2, 2), compare(atLeast, portBytes(first)), compare(atMost, portBytes(last)))
}

func dnat(to netip.AddrPort) []byte {
	return join(
		store(firstRegister, attribute(1, to.Addr().Unmap().AsSlice())),
		store(secondRegister, attribute(1, portBytes(to.Port()))),
		expression("nat", number(1, destinationNAT), number(2, familyIPv4), number(3, firstRegister), number(5, secondRegister)),
	)
}

func jump(chain string) []byte {
	return store(verdictRegister, nested(2, number(1, verdictJump), text(2, chain)))
}

func drop() []byte {
	return store(verdictRegister, nested(2, number(1, verdictDrop)))
}

func hasMeta(key int32, value []byte) []byte {
	return join(expression("meta", number(1, firstRegister), number(2, key)), compare(equal, value))
}

func load(header, offset, length int32) []byte {
	return expression("payload", number(1, firstRegister), number(2, header), number(3, offset), number(4, length))
}

func compare(operator int32, value []byte) []byte {
	return expression("cmp", number(1, firstRegister), number(2, operator), nested(3, attribute(1, value)))
}

func store(register int32, data []byte) []byte {
	return expression("immediate", number(1, register), nested(2, data))
}

func expression(name string, attributes ...[]byte) []byte {
	return nested(1, text(1, name), nested(2, attributes...))
}

func message(kind, flags uint16, body []byte) []byte {
	header := make([]byte, syscall.NLMSG_HDRLEN)
	binary.NativeEndian.PutUint32(header, uint32(len(header)+len(body)))
	binary.NativeEndian.PutUint16(header[4:], kind)
	binary.NativeEndian.PutUint16(header[6:], flags|syscall.NLM_F_REQUEST)
	return join(header, body)
}

// attribute encodes a netlink attribute, padded to a multiple of four bytes. Its kind is its position in the enum of its object.
func attribute(kind uint16, value []byte) []byte {
	header := binary.NativeEndian.AppendUint16(nil, uint16(syscall.NLA_HDRLEN+len(value)))
	return join(binary.NativeEndian.AppendUint16(header, kind), value, make([]byte, -len(value)&3))
}

func nested(kind uint16, attributes ...[]byte) []byte {
	return attribute(kind|syscall.NLA_F_NESTED, join(attributes...))
}

func number(kind uint16, value int32) []byte {
	return attribute(kind, binary.BigEndian.AppendUint32(nil, uint32(value)))
}

func text(kind uint16, value string) []byte {
	return attribute(kind, append([]byte(value), 0))
}

func portBytes(port uint16) []byte {
	return binary.BigEndian.AppendUint16(nil, port)
}

func join(parts ...[]byte) []byte {
	return bytes.Join(parts, nil)
}
