package main

import (
	"crypto/sha256"
	"encoding/binary"

	"github.com/cloudflare/circl/sign/mldsa/mldsa65"
)

const (
	signatureContext = "gameday.avalanche"
	termsOffset      = mldsa65.PublicKeySize + mldsa65.SignatureSize
)

// request is the body of QR-Avalanche's POST /transactions.
type request struct {
	PublicKey []byte
	Sequences []uint64
	Payload   []byte
	Signature []byte
}

// encode returns the bytes that go into a block: the key, the signature, and then the terms as in services/avalanche/wire/contents.ts.
func (r request) encode() []byte {
	tx := make([]byte, 0, termsOffset+len(r.Payload)+32)
	tx = append(tx, r.PublicKey...)
	tx = append(tx, r.Signature...)
	tx = binary.AppendUvarint(tx, uint64(len(r.Sequences)))
	for _, sequence := range r.Sequences {
		tx = binary.AppendUvarint(tx, sequence)
	}
	return appendSized(tx, r.Payload)
}

// verify returns the inputs that a transaction spends, or nil if it is malformed or its signature is wrong.
func verify(tx []byte) []string {
	if len(tx) <= termsOffset {
		return nil
	}
	keyBytes := tx[:mldsa65.PublicKeySize]
	signature := tx[mldsa65.PublicKeySize:termsOffset]
	terms := tx[termsOffset:]
	var key mldsa65.PublicKey
	if key.UnmarshalBinary(keyBytes) != nil {
		return nil
	}
	account := digest("account", appendSized(nil, keyBytes))
	id := digest("transaction", append(account, terms...))
	if !mldsa65.Verify(&key, id, []byte(signatureContext), signature) {
		return nil
	}
	return inputsOf(account, terms)
}

func inputsOf(account, terms []byte) []string {
	var inputs []string
	count, length := binary.Uvarint(terms)
	for range count {
		terms = terms[length:]
		var sequence uint64
		if sequence, length = binary.Uvarint(terms); length <= 0 {
			return nil
		}
		inputs = append(inputs, string(binary.BigEndian.AppendUint64(account, sequence)))
	}
	return inputs
}

// digest computes an id as services/avalanche/wire/digest.ts does.
func digest(kind string, content []byte) []byte {
	name := appendSized(nil, []byte("gameday.avalanche."+kind))
	sum := sha256.Sum256(append(name, content...))
	return sum[:]
}

func appendSized(to, value []byte) []byte {
	return append(binary.AppendUvarint(to, uint64(len(value))), value...)
}
