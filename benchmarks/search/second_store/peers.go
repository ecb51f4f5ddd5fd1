package main

import (
	"encoding/gob"
	"net"
	"time"
)

// A message has one of its fields.
type message struct {
	Ballot  *ballot
	Prepare *prepare
	Request *request
}

type reply struct {
	OK                        bool
	Promised, Accepted, Index int
	Response                  response
}

// A link carries one call at a time, and sends none twice. After an error, the next call connects again.
type link struct {
	address    string
	connection net.Conn
	encoder    *gob.Encoder
	decoder    *gob.Decoder
}

func (l *link) call(m message, timeout time.Duration) (answer reply, err error) {
	if l.connection == nil {
		if l.connection, err = net.DialTimeout("tcp", l.address, patience); err != nil {
			return reply{}, err
		}
		l.encoder, l.decoder = gob.NewEncoder(l.connection), gob.NewDecoder(l.connection)
	}
	l.connection.SetDeadline(time.Now().Add(timeout))
	if err = l.encoder.Encode(m); err == nil {
		err = l.decoder.Decode(&answer)
	}
	if err != nil {
		l.close()
		return reply{}, err
	}
	return answer, nil
}

func (l *link) close() {
	if l.connection != nil {
		l.connection.Close()
		l.connection = nil
	}
}

func (n *node) servePeer(connection net.Conn) {
	defer connection.Close()
	encoder, decoder := gob.NewEncoder(connection), gob.NewDecoder(connection)
	for {
		var m message
		var answer reply
		switch err := decoder.Decode(&m); {
		case err != nil:
			return
		case m.Ballot != nil:
			answer = n.vote(*m.Ballot)
		case m.Prepare != nil:
			answer = n.follow(*m.Prepare)
		case m.Request != nil:
			answer.Response = n.execute(*m.Request)
		}
		if encoder.Encode(answer) != nil {
			return
		}
	}
}
