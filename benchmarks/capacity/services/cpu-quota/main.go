// Thumbnails scales pictures down on request.
package main

import (
	"crypto/sha256"
	"log"
	"log/slog"
	"net/http"
	"runtime"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"golang.org/x/sys/unix"
)

var duration = promauto.NewHistogramVec(
	prometheus.HistogramOpts{Name: "http_request_duration_seconds", Help: "Duration of HTTP requests."}, []string{"code", "method"})

func threadTime() time.Duration {
	var now unix.Timespec
	unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &now)
	return time.Duration(now.Nano())
}

// resize stands in for an image library, which takes 20 ms of CPU time.
func resize(name string) []byte {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	pixels := sha256.Sum256([]byte(name))
	for end := threadTime() + 20*time.Millisecond; threadTime() < end; {
		for range 200 {
			pixels = sha256.Sum256(pixels[:])
		}
	}
	return pixels[:]
}

func thumbnail(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Write(resize(r.PathValue("name")))
	slog.Info("resized", "picture", r.PathValue("name"))
}

func main() {
	http.Handle("GET /metrics", promhttp.Handler())
	http.Handle("GET /thumbnails/{name}", promhttp.InstrumentHandlerDuration(duration, http.HandlerFunc(thumbnail)))
	slog.Info("listening", "port", 8080)
	log.Fatal(http.ListenAndServe(":8080", nil))
}
