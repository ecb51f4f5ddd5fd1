// The filter's calls to Linux: the routes into its device (see rtnetlink(7)), and the raw sockets by which packets leave.
package main

import (
	"bytes"
	"encoding/binary"
	"net"
	"net/netip"
	"syscall"
)

// These constants of Linux are missing in the package syscall.
const (
	iflaAfSpec      = 26
	iflaInetConf    = 1
	devconfRpFilter = 8
	ipNodefrag      = 22
)

// By this mark the relay for calls knows the packets that the filter sends on.
const sentOnMark = 0x67640000

// divert leads the packets for an address into the device, unless the namespace has no way to that address.
func (d *device) divert(address netip.Addr, by *exit) {
	link, source := routeTo(address)
	if link == nil {
		return
	}
	must("bind a raw socket", syscall.BindToDevice(by.socket, link.Name))
	// A strict filter of reverse paths would drop what arrives from the address, as its route no longer leads over this link.
	must("loosen rp_filter", setLooseFilter(link))
	size := attribute(syscall.RTA_METRICS, attribute(syscall.RTAX_MTU, uint32(min(link.MTU, 1500))))
	from := attribute(syscall.RTA_PREFSRC, source.AsSlice())
	must("add a route", ask(syscall.RTM_NEWROUTE, syscall.NLM_F_CREATE|syscall.NLM_F_REPLACE, d.route(address), from, size))
}

// setLooseFilter sets rp_filter to 2.
func setLooseFilter(link *net.Interface) error {
	loose := attribute(iflaAfSpec, attribute(syscall.AF_INET, attribute(iflaInetConf, attribute(devconfRpFilter, uint32(2)))))
	return ask(syscall.RTM_SETLINK, 0, syscall.IfInfomsg{Index: int32(link.Index)}, loose)
}

// restore removes the route to an address, if it has one.
func (d *device) restore(address netip.Addr) {
	if err := ask(syscall.RTM_DELROUTE, 0, d.route(address)); err != syscall.ESRCH {
		must("remove a route", err)
	}
}

func (d *device) route(address netip.Addr) []byte {
	header := syscall.RtMsg{
		Family:   syscall.AF_INET,
		Dst_len:  uint8(address.BitLen()),
		Table:    syscall.RT_TABLE_MAIN,
		Protocol: syscall.RTPROT_STATIC,
		Scope:    syscall.RT_SCOPE_LINK,
		Type:     syscall.RTN_UNICAST,
	}
	return encode(header, attribute(syscall.RTA_DST, address.AsSlice()), attribute(syscall.RTA_OIF, uint32(d.index)))
}

// routeTo returns the interface by which packets for an address leave, and their source. A route into the device keeps that source.
func routeTo(address netip.Addr) (*net.Interface, netip.Addr) {
	// To connect a socket of UDP only looks up the route.
	socket, err := net.DialUDP("udp4", nil, net.UDPAddrFromAddrPort(netip.AddrPortFrom(address, 9)))
	if err != nil {
		return nil, netip.Addr{}
	}
	defer socket.Close()
	return linkTo(socket.LocalAddr().(*net.UDPAddr).AddrPort().Addr().Unmap())
}

// linkTo returns the interface on whose network the address lies, and the namespace's own address there.
func linkTo(address netip.Addr) (*net.Interface, netip.Addr) {
	links, err := net.Interfaces()
	must("list the interfaces", err)
	for index := range links {
		addresses, err := links[index].Addrs()
		must("list the addresses", err)
		for _, each := range addresses {
			if own, err := netip.ParsePrefix(each.String()); err == nil && own.Contains(address) {
				return &links[index], own.Addr()
			}
		}
	}
	return nil, netip.Addr{}
}

// An exit is a raw socket. For packets that leave, it is bound to the namespace's own interface, so they do not take the route
// into the device.
type exit struct {
	socket int
}

func openExit() *exit {
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_RAW, syscall.IPPROTO_RAW)
	must("open a raw socket", err)
	must("keep fragments as they are", syscall.SetsockoptInt(socket, syscall.IPPROTO_IP, ipNodefrag, 1))
	must("mark its packets", syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_MARK, sentOnMark))
	return &exit{socket}
}

// send loses the packet if the link is gone, as the kernel would.
func (e *exit) send(packet []byte) {
	to := &syscall.SockaddrInet4{Addr: [4]byte(packet[16:])}
	for syscall.Sendto(e.socket, packet, 0, to) == syscall.EINTR {
	}
}

// ask sends a request of rtnetlink, and returns the kernel's answer.
func ask(kind, flags uint16, parts ...any) error {
	_, err := exchange(syscall.NETLINK_ROUTE, message(kind, flags, encode(parts...)))
	return err
}

// exchange sends messages of netlink, and returns all answers or the first error. The kernel handles them before sendto returns.
func exchange(protocol int, messages []byte) (answers []byte, err error) {
	socket, err := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_RAW, protocol)
	if err != nil {
		return nil, err
	}
	defer syscall.Close(socket)
	// The rules for a thousand peers exceed the usual buffer. Only the machine's root may enlarge it.
	_ = syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_SNDBUFFORCE, 1<<23)
	must("ask the kernel", syscall.Sendto(socket, messages, 0, &syscall.SockaddrNetlink{Family: syscall.AF_NETLINK}))
	for answer := make([]byte, 1<<15); ; {
		length, _, err := syscall.Recvfrom(socket, answer, syscall.MSG_DONTWAIT)
		if err == syscall.EAGAIN {
			return answers, nil
		}
		must("read the kernel's answer", err)
		if binary.NativeEndian.Uint16(answer[4:]) == syscall.NLMSG_ERROR {
			return nil, syscall.Errno(-int32(binary.NativeEndian.Uint32(answer[syscall.NLMSG_HDRLEN:])))
		}
		answers = append(answers, answer[:length]...)
	}
}

func message(kind, flags uint16, body []byte) []byte {
	return encode(syscall.NlMsghdr{Len: uint32(syscall.NLMSG_HDRLEN + len(body)), Type: kind, Flags: flags | syscall.NLM_F_REQUEST}, body)
}

// attribute encodes an attribute of netlink, padded to a multiple of four bytes.
func attribute(kind uint16, value any) []byte {
	body := encode(value)
	return encode(syscall.RtAttr{Len: uint16(syscall.SizeofRtAttr + len(body)), Type: kind}, body, make([]byte, -len(body)&3))
}

func encode(parts ...any) []byte {
	var buffer bytes.Buffer
	for _, part := range parts {
		must("encode a request", binary.Write(&buffer, binary.NativeEndian, part))
	}
	return buffer.Bytes()
}
