package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/valyala/fasthttp"
)

// Go's own HTTP client costs about as much for each request as etcd's does. It keeps every connection that it has opened.
var transport = &http.Transport{MaxIdleConnsPerHost: 10_000, DisableCompression: true, ResponseHeaderTimeout: requestTimeout}

var valueBytes = []byte(value)

type kv struct{ url string }

func connectKv(endpoint string) store {
	return kv{"http://" + endpoint + "/api/kv"}
}

func (node kv) write(key string) error {
	request, err := http.NewRequest("POST", node.url, strings.NewReader(entry(key)))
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
	if err != nil {
		return err
	}
	return verify(response.StatusCode, status, answer)
}

// All clients share one connection to each node, as they do with etcd. Each call is one request of HTTP/1.1.
var pipelines = map[string]*fasthttp.PipelineClient{}

type pipelined struct{ *fasthttp.PipelineClient }

func connectPipelined(endpoint string) store {
	if pipelines[endpoint] == nil {
		// The buffers are as large as those of gRPC.
		pipelines[endpoint] = &fasthttp.PipelineClient{Addr: endpoint, ReadBufferSize: 32 << 10, WriteBufferSize: 32 << 10}
	}
	return pipelined{pipelines[endpoint]}
}

func (node pipelined) write(key string) error {
	request := fasthttp.AcquireRequest()
	request.Header.SetMethod("POST")
	request.Header.SetContentType("application/json")
	request.SetBodyString(entry(key))
	return node.ask(request, "/api/kv", http.StatusCreated)
}

func (node pipelined) read(id string) error {
	return node.ask(fasthttp.AcquireRequest(), "/api/kv/"+id, http.StatusOK)
}

func (node pipelined) ask(request *fasthttp.Request, path string, status int) error {
	response := fasthttp.AcquireResponse()
	defer fasthttp.ReleaseRequest(request)
	defer fasthttp.ReleaseResponse(response)
	request.SetRequestURI("http://" + node.Addr + path)
	if err := node.DoTimeout(request, response, requestTimeout); err != nil {
		return err
	}
	return verify(response.StatusCode(), status, response.Body())
}

func entry(key string) string {
	return `{"key":"` + key + `","value":"` + value + `"}`
}

func verify(status, expected int, answer []byte) error {
	if status != expected || !bytes.Contains(answer, valueBytes) {
		return fmt.Errorf("expected %d and the value, got %d: %s", expected, status, answer)
	}
	return nil
}
