package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// Go's own HTTP client costs about as much for each request as etcd's does. It keeps every connection that it has opened.
var transport = &http.Transport{MaxIdleConnsPerHost: 10_000, DisableCompression: true, ResponseHeaderTimeout: requestTimeout}

var valueBytes = []byte(value)

type kv struct{ url string }

func connectKv(endpoint string) store {
	return kv{"http://" + endpoint + "/api/kv"}
}

func (node kv) write(key string) error {
	request, err := http.NewRequest("POST", node.url, strings.NewReader(`{"key":"`+key+`","value":"`+value+`"}`))
	check(err)
	request.Header.Set("Content-Type", "application/json")
	return ask(request, http.StatusCreated)
}

func (node kv) read(id string) error {
	request, err := http.NewRequest("GET", node.url+"/"+id, nil)
	check(err)
	return ask(request, http.StatusOK)
}

func ask(request *http.Request, status int) error {
	response, err := transport.RoundTrip(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil && (response.StatusCode != status || !bytes.Contains(answer, valueBytes)) {
		err = fmt.Errorf("%s %s: %s %s", request.Method, request.URL, response.Status, answer)
	}
	return err
}
