package main

import (
	"encoding/binary"
	"hash/crc32"
)

// Every file consists of records: the length of the body, its CRC-32, and the body.
const recordHeaderBytes = 8

func appendRecord(buffer, body []byte) []byte {
	buffer = binary.BigEndian.AppendUint32(buffer, uint32(len(body)))
	buffer = binary.BigEndian.AppendUint32(buffer, crc32.ChecksumIEEE(body))
	return append(buffer, body...)
}

// cutRecord splits off the first record. It returns a nil body if that is incomplete or damaged.
func cutRecord(data []byte) (body, rest []byte) {
	if len(data) < recordHeaderBytes {
		return nil, data
	}
	end := recordHeaderBytes + int(binary.BigEndian.Uint32(data))
	if end == recordHeaderBytes || end > len(data) {
		return nil, data
	}
	body = data[recordHeaderBytes:end]
	if crc32.ChecksumIEEE(body) != binary.BigEndian.Uint32(data[4:]) {
		return nil, data
	}
	return body, data[end:]
}

func appendText(buffer []byte, text string) []byte {
	return append(binary.AppendUvarint(buffer, uint64(len(text))), text...)
}

// fields reads numbers and texts from bytes that are known to be intact.
type fields []byte

func (f *fields) number() uint64 {
	value, size := binary.Uvarint(*f)
	*f = (*f)[size:]
	return value
}

func (f *fields) text() string {
	size := f.number()
	text := string((*f)[:size])
	*f = (*f)[size:]
	return text
}

// encode marshals one of Raft's types, which cannot fail.
func encode(message interface{ Marshal() ([]byte, error) }) []byte {
	data, err := message.Marshal()
	must(err, "encode")
	return data
}
