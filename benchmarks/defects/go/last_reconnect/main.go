// A worker whose NATS client gives up after its last reconnect. It goes on saying that it is alive.
package main

import (
	"log"
	"os"
	"time"

	"github.com/nats-io/nats.go"
)

func main() {
	reconnects := 10
	if os.Getenv("FIXED") != "" {
		reconnects = -1
	}
	connection, err := nats.Connect("nats://nats:4222",
		nats.RetryOnFailedConnect(true), nats.MaxReconnects(reconnects), nats.ReconnectWait(300*time.Millisecond))
	if err != nil {
		log.Fatal(err)
	}
	_, err = connection.QueueSubscribe("orders", "packers", func(order *nats.Msg) {
		if err := connection.Publish("packed", order.Data); err != nil {
			log.Printf("cannot report an order: %v", err)
		}
	})
	if err != nil {
		log.Fatal(err)
	}
	for range time.Tick(2 * time.Second) {
		log.Print("worker is alive")
	}
}
