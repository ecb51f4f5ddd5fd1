// A worker that creates its consumer group only at its start. Redis stores nothing, so a restart loses the group.
package main

import (
	"context"
	"errors"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/redis/go-redis/v9"
)

var packed = promauto.NewCounter(prometheus.CounterOpts{Name: "orders_packed_total", Help: "Orders packed"})

func main() {
	go func() { log.Fatal(http.ListenAndServe(":3000", promhttp.Handler())) }()
	ctx := context.Background()
	store := redis.NewClient(&redis.Options{Addr: "redis:6379"})
	createGroup := func() {
		err := store.XGroupCreateMkStream(ctx, "orders", "packers", "0").Err()
		if err != nil && !redis.HasErrorPrefix(err, "BUSYGROUP") {
			log.Fatalf("cannot create the group: %v", err)
		}
	}
	createGroup()
	read := &redis.XReadGroupArgs{Group: "packers", Consumer: "worker", Streams: []string{"orders", ">"}, Block: time.Second}
	for {
		streams, err := store.XReadGroup(ctx, read).Result()
		if errors.Is(err, redis.Nil) {
			continue
		}
		if err != nil {
			log.Printf("cannot read orders: %v", err)
			if os.Getenv("FIXED") != "" && redis.HasErrorPrefix(err, "NOGROUP") {
				createGroup()
			}
			time.Sleep(50 * time.Millisecond)
			continue
		}
		for _, order := range streams[0].Messages {
			if store.XAck(ctx, "orders", "packers", order.ID).Err() == nil {
				packed.Inc()
			}
		}
	}
}
