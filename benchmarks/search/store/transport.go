package main

import (
	"bufio"
	"encoding/binary"
	"io"
	"log"
	"net"
	"runtime"
	"sync"
	"syscall"
	"time"

	pb "go.etcd.io/raft/v3/raftpb"
)

const (
	dialTimeout = 500 * time.Millisecond
	// A connection is given up when its data stay unacknowledged for so long, since TCP's own back-off outlasts a partition.
	silenceMax     = 2 * time.Second
	tcpUserTimeout = 0x12
	writeTimeout   = 10 * time.Second
	frameBytesMax  = 1 << 30
)

// delivery tells Raft of a message that could not be sent, or of a snapshot that was.
type delivery struct {
	to                 uint64
	isSnapshot, failed bool
}

// transport sends each message at most once. A connection carries frames one way: the sender's id and address, and then messages.
type transport struct {
	id       uint64
	address  string
	incoming chan pb.Message
	reports  chan delivery
	queues   map[uint64]chan pb.Message
	// The addresses of senders by id, so that a node can answer members that it has not learned of yet.
	senders sync.Map
}

func newTransport(id uint64, address string) *transport {
	return &transport{
		id:       id,
		address:  address,
		incoming: make(chan pb.Message, 1024),
		reports:  make(chan delivery, 64),
		queues:   map[uint64]chan pb.Message{},
	}
}

// send never waits. It returns the messages that it had to drop.
func (t *transport) send(messages []pb.Message, addresses map[uint64]string) (dropped []delivery) {
	for _, message := range messages {
		if message.Type == pb.MsgSnap {
			log.Printf("INFO: sending a snapshot at index %d to member %x", message.Snapshot.Metadata.Index, message.To)
		}
		select {
		case t.queueOf(message.To, addresses[message.To]) <- message:
		default:
			dropped = append(dropped, delivery{message.To, message.Type == pb.MsgSnap, true})
		}
	}
	return dropped
}

// queueOf returns nil for a member without a known address.
func (t *transport) queueOf(id uint64, address string) chan pb.Message {
	if t.queues[id] == nil {
		if sender, found := t.senders.Load(id); found {
			address = sender.(string)
		}
		if address != "" {
			t.queues[id] = make(chan pb.Message, 512)
			go t.deliver(id, address, t.queues[id])
		}
	}
	return t.queues[id]
}

func (t *transport) deliver(id uint64, address string, queue chan pb.Message) {
	var connection net.Conn
	wasReachable := true
	for message := range queue {
		var err error
		if connection == nil {
			if connection, err = t.dial(address); err == nil {
				log.Printf("INFO: connected to member %x", id)
			}
		}
		if err == nil {
			err = writeFrame(connection, encode(&message))
		}
		if isSnapshot := message.Type == pb.MsgSnap; isSnapshot || err != nil {
			t.reports <- delivery{id, isSnapshot, err != nil}
		}
		if err != nil {
			if wasReachable {
				log.Printf("WARN: member %x is unreachable: %v", id, err)
			}
			if connection != nil {
				connection.Close()
				connection = nil
			}
			t.dropQueued(id, queue)
		}
		wasReachable = err == nil
	}
}

func (t *transport) dropQueued(id uint64, queue chan pb.Message) {
	for range len(queue) {
		if message := <-queue; message.Type == pb.MsgSnap {
			t.reports <- delivery{id, true, true}
		}
	}
}

func (t *transport) dial(address string) (net.Conn, error) {
	dialer := net.Dialer{Timeout: dialTimeout, Control: limitSilence}
	connection, err := dialer.Dial("tcp", address)
	if err != nil {
		return nil, err
	}
	// The other side sends nothing, so a read ends only when the connection does.
	go func() {
		_, _ = connection.Read(make([]byte, 1))
		connection.Close()
	}()
	return connection, writeFrame(connection, append(binary.BigEndian.AppendUint64(nil, t.id), t.address...))
}

func limitSilence(_, _ string, socket syscall.RawConn) error {
	if runtime.GOOS != "linux" {
		return nil
	}
	return socket.Control(func(descriptor uintptr) {
		_ = syscall.SetsockoptInt(int(descriptor), syscall.IPPROTO_TCP, tcpUserTimeout, int(silenceMax.Milliseconds()))
	})
}

func (t *transport) receive(connection net.Conn) {
	defer connection.Close()
	reader := bufio.NewReader(connection)
	greeting := readFrame(reader)
	if len(greeting) <= 8 {
		return
	}
	t.senders.Store(binary.BigEndian.Uint64(greeting), string(greeting[8:]))
	for {
		var message pb.Message
		// A message for another id is meant for the member that had this address before.
		if frame := readFrame(reader); frame == nil || message.Unmarshal(frame) != nil || message.To != t.id {
			return
		}
		t.incoming <- message
	}
}

func writeFrame(connection net.Conn, frame []byte) error {
	if err := connection.SetWriteDeadline(time.Now().Add(writeTimeout)); err != nil {
		return err
	}
	buffers := net.Buffers{binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame}
	_, err := buffers.WriteTo(connection)
	return err
}

// readFrame returns nil when the connection has ended.
func readFrame(reader io.Reader) []byte {
	var size uint32
	if binary.Read(reader, binary.BigEndian, &size) != nil || size > frameBytesMax {
		return nil
	}
	frame := make([]byte, size)
	if _, err := io.ReadFull(reader, frame); err != nil {
		return nil
	}
	return frame
}
