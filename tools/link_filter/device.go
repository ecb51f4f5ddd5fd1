// The device into which routes lead packets: a pair of veth devices, whose far end the filter reads (see packet(7)). Unlike a TUN
// device it needs no file in /dev, which a user or a container may lack.
package main

import (
	"bytes"
	"encoding/binary"
	"net"
	"sync/atomic"
	"syscall"
	"unsafe"
)

// These constants of Linux are missing in the package syscall.
const (
	iflaInfoKind         = 1
	iflaInfoData         = 2
	vethInfoPeer         = 1
	iflaInet6AddrGenMode = 8
	addrGenModeNone      = 1
	siocEthtool          = 0x8946
	ethtoolSetTxChecksum = 0x17
	packetVersion        = 10
	packetCopyThreshold  = 7
	statusCopy           = 2
	tpacketV2            = 1
	pollIn               = 1
)

const (
	nearEnd = "gameday0"
	farEnd  = "gameday1"
)

// The kernel writes packets into a ring of frames, which holds more than the largest burst of a TCP connection. The buffer of a socket
// would be too small, and only the machine's root may enlarge it.
const (
	frameBytes = 2048
	frames     = 4096
	blockBytes = 1 << 16
	// Routes keep a packet that leaves within a frame. One that arrives may have any size, and then waits in the socket's buffer.
	packetBytesMax = 1<<16 - 1
)

// The start of a frame: struct tpacket2_hdr.
type frameHeader struct {
	status, length, captured uint32
	_, offset                uint16
}

type device struct {
	// The index of the near end.
	index  int
	socket int
	ring   []byte
	next   int
	isGone atomic.Bool
}

func openDevice() *device {
	// A filter that was killed has left its device.
	removeDevice()
	peer := attribute(vethInfoPeer, encode(syscall.IfInfomsg{}, nameAttribute(farEnd)))
	kind := attribute(syscall.IFLA_LINKINFO, encode(attribute(iflaInfoKind, []byte("veth\x00")), attribute(iflaInfoData, peer)))
	must("create a veth device", ask(syscall.RTM_NEWLINK, syscall.NLM_F_CREATE, syscall.IfInfomsg{}, nameAttribute(nearEnd), kind))
	d := &device{index: bringUp(nearEnd)}
	d.listen(bringUp(farEnd))
	d.completePackets()
	return d
}

// removeDevice removes both ends and their routes, if they exist.
func removeDevice() {
	if err := ask(syscall.RTM_DELLINK, 0, syscall.IfInfomsg{}, nameAttribute(nearEnd)); err != syscall.ENODEV {
		must("remove the veth device", err)
	}
}

func nameAttribute(name string) []byte {
	return attribute(syscall.IFLA_IFNAME, []byte(name+"\x00"))
}

// bringUp starts an end, and returns its index. Without ARP, frames bear the near end's address, so the kernel ignores them at the far end.
func bringUp(name string) int {
	link, err := net.InterfaceByName(name)
	must("find the veth device", err)
	// An address of IPv6 could be taken for the namespace's own. A kernel without IPv6 refuses this.
	noAddress := attribute(iflaAfSpec, attribute(syscall.AF_INET6, attribute(iflaInet6AddrGenMode, uint8(addrGenModeNone))))
	_ = ask(syscall.RTM_SETLINK, 0, syscall.IfInfomsg{Index: int32(link.Index)}, noAddress)
	mtu := attribute(syscall.IFLA_MTU, uint32(packetBytesMax))
	const flags = syscall.IFF_UP | syscall.IFF_NOARP
	must("start the veth device", ask(syscall.RTM_SETLINK, 0, syscall.IfInfomsg{Index: int32(link.Index), Flags: flags, Change: flags}, mtu))
	return link.Index
}

// listen opens the ring for the packets of IPv4 that arrive at a device.
func (d *device) listen(index int) {
	var err error
	d.socket, err = syscall.Socket(syscall.AF_PACKET, syscall.SOCK_DGRAM, 0)
	must("open a packet socket", err)
	must("choose the format of frames", syscall.SetsockoptInt(d.socket, syscall.SOL_PACKET, packetVersion, tpacketV2))
	must("keep large packets", syscall.SetsockoptInt(d.socket, syscall.SOL_PACKET, packetCopyThreshold, 1))
	_ = syscall.SetsockoptInt(d.socket, syscall.SOL_SOCKET, syscall.SO_RCVBUFFORCE, frames*frameBytes)
	layout := encode([4]uint32{blockBytes, frames * frameBytes / blockBytes, frameBytes, frames})
	must("create a ring of frames", syscall.SetsockoptString(d.socket, syscall.SOL_PACKET, syscall.PACKET_RX_RING, string(layout)))
	d.ring, err = syscall.Mmap(d.socket, 0, frames*frameBytes, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	must("map the ring of frames", err)
	protocol := binary.NativeEndian.Uint16(binary.BigEndian.AppendUint16(nil, syscall.ETH_P_IP))
	must("bind the packet socket", syscall.Bind(d.socket, &syscall.SockaddrLinklayer{Protocol: protocol, Ifindex: index}))
}

// completePackets makes the kernel compute checksums and cut large segments before the near end. It would leave both to the device.
func (d *device) completePackets() {
	request := struct {
		name  [syscall.IFNAMSIZ]byte
		value *[2]uint32
		_     [16]byte
	}{value: &[2]uint32{ethtoolSetTxChecksum, 0}}
	copy(request.name[:], nearEnd)
	if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, uintptr(d.socket), siocEthtool, uintptr(unsafe.Pointer(&request))); errno != 0 {
		must("switch off the offloading of checksums", errno)
	}
}

// read waits for a packet, and returns it. If the socket's buffer was full, it is cut off, and its receiver drops it.
func (d *device) read() []byte {
	frame := d.ring[d.next*frameBytes:][:frameBytes]
	header := (*frameHeader)(unsafe.Pointer(&frame[0]))
	for atomic.LoadUint32(&header.status)&1 == 0 {
		d.wait()
	}
	packet := bytes.Clone(frame[header.offset:][:header.captured])
	if header.status&statusCopy != 0 {
		packet = make([]byte, header.length)
		_, _, _ = syscall.Recvfrom(d.socket, packet, syscall.MSG_DONTWAIT)
	}
	atomic.StoreUint32(&header.status, 0)
	d.next = (d.next + 1) % frames
	return packet
}

// wait returns when a frame may have arrived. If the device is gone, it never does: the filter is ending, or fails at its next rules.
func (d *device) wait() {
	wanted := struct {
		file            int32
		events, arrived int16
	}{file: int32(d.socket), events: pollIn}
	_, _, errno := syscall.Syscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&wanted)), 1, 0, 0, 0, 0)
	if errno != 0 && errno != syscall.EINTR {
		must("wait for a packet", errno)
	}
	if wanted.arrived&^pollIn != 0 {
		d.isGone.Store(true)
		select {}
	}
}
