package main

import (
	"math"
	"math/rand"
	"time"
)

// A drift is the jitter of one rule on one link. Packets keep their order, so with a random value for each packet, every packet of a busy
// link would wait for the slowest before it, and the delay would be its upper limit. A drift instead moves between both limits at random
// speeds, and never falls faster than time passes. Each value between them is then as likely as any other, however busy the link is.
type drift struct {
	// The position goes round from 0 to 4: the jitter falls from its upper limit to its lower one, and rises again.
	position float64
	// The speed is in [-1, 1], and holds until `turnAt`.
	speed      float64
	at, turnAt time.Time
}

// After a pause of this many times the jitter, a packet's delay is independent of the last one.
const forgetsAfter = 2

// next returns the deviation from the delay for a packet that is sent now, between -jitter and +jitter.
func (d *drift) next(now time.Time, jitter time.Duration) time.Duration {
	if jitter <= 0 {
		return 0
	}
	if now.Sub(d.at) >= forgetsAfter*jitter {
		*d = drift{position: 4 * rand.Float64(), at: now, turnAt: now}
	}
	for d.turnAt.Before(now) {
		d.move(d.turnAt, jitter)
		d.speed, d.turnAt = 2*rand.Float64()-1, d.turnAt.Add(2*jitter)
	}
	d.move(now, jitter)
	return time.Duration((math.Abs(d.position-2) - 1) * float64(jitter))
}

func (d *drift) move(until time.Time, jitter time.Duration) {
	d.position = math.Mod(d.position+4+d.speed*float64(until.Sub(d.at))/float64(jitter), 4)
	d.at = until
}
