//! Measures increments and merges a second of the PN-Counter of the crate `crdts`, which AEGIS Node uses. Prints one line of JSON.
use crdts::{CmRDT, CvRDT, PNCounter};
use std::time::{Duration, Instant};

const MEASURE: Duration = Duration::from_millis(1000);
const ACTORS: usize = 1000;

/// Runs `step` for about a second. Returns how often a second.
fn rate(mut step: impl FnMut()) -> f64 {
    let begin = Instant::now();
    let mut times: u64 = 0;
    while begin.elapsed() < MEASURE {
        for _ in 0..100 {
            step();
        }
        times += 100;
    }
    times as f64 / begin.elapsed().as_secs_f64()
}

fn state(from: usize) -> PNCounter<String> {
    let mut counter = PNCounter::new();
    for actor in 0..ACTORS {
        for _ in 0..(1 + (actor + from) % 3) {
            counter.apply(counter.inc(format!("actor-{actor:04}")));
        }
    }
    counter
}

/// Merges a second. `merge` takes its argument, so both states are copied beforehand, beside the clock.
fn merge_rate(one: &PNCounter<String>, other: &PNCounter<String>) -> f64 {
    let (mut merges, mut spent) = (0u64, Duration::ZERO);
    while spent < MEASURE {
        let (mut into, from) = (one.clone(), other.clone());
        let begin = Instant::now();
        into.merge(from);
        spent += begin.elapsed();
        std::hint::black_box(&into);
        merges += 1;
    }
    merges as f64 / spent.as_secs_f64()
}

fn main() {
    let actor = String::from("node-1");
    let mut counter: PNCounter<String> = PNCounter::new();
    let increments = rate(|| counter.apply(counter.inc(actor.clone())));
    let (one, other) = (state(0), state(1));
    let merges = merge_rate(&one, &other);
    std::hint::black_box(&counter);
    println!("{{\"increments\":{increments},\"merges\":{merges}}}");
}
