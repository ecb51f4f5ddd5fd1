package main

import (
	"context"
	"encoding/base64"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// All clients share one HTTP/2 connection to each member, as clientv3 is meant to be used.
var members = map[string]*clientv3.Client{}

type etcd struct{ *clientv3.Client }

func connectEtcd(endpoint string) store {
	if members[endpoint] == nil {
		member, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, DialTimeout: requestTimeout})
		check(err)
		members[endpoint] = member
	}
	return etcd{members[endpoint]}
}

func (member etcd) write(key string) error {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	_, err := member.Put(ctx, key, value)
	return err
}

// Get is linearizable unless it is told otherwise.
func (member etcd) read(handle string) error {
	key, err := base64.StdEncoding.DecodeString(handle)
	check(err)
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	answer, err := member.Get(ctx, string(key))
	if err == nil && (len(answer.Kvs) != 1 || string(answer.Kvs[0].Value) != value) {
		err = fmt.Errorf("%s: the answer lacks the value: %v", key, answer.Kvs)
	}
	return err
}
