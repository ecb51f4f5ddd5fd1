/** Prints the speed of its core once a second, in units of fixed work per second. It uses about 1 % of that core. */
import { hash } from 'node:crypto';

const EVERY_MS = 50;
const PER_LINE = 20;
/** The number of fastest samples that count. The slowest were probably interrupted by the scheduler. */
const KEPT = 17;

const DOCUMENT = JSON.stringify(
  Array.from({ length: 200 }, (_, id) => ({ id, name: `item ${id}`, tags: ['a', 'b'], value: 1.5 * id })),
);
const BYTES = Buffer.from(DOCUMENT.repeat(3));

/** One unit of work. Like a server, it both allocates and computes. */
function work(): void {
  JSON.stringify(JSON.parse(DOCUMENT));
  hash('sha3-256', BYTES);
}

let timesMs: number[] = [];
setInterval(() => {
  // The first call warms the caches, so that the nodes' use of them does not affect the measurement.
  work();
  const begunMs = performance.now();
  work();
  timesMs.push(performance.now() - begunMs);
  if (timesMs.length < PER_LINE) return;
  const kept = timesMs.sort((a, b) => a - b).slice(0, KEPT);
  console.log(Math.round((1000 * KEPT) / kept.reduce((sum, ms) => sum + ms)));
  timesMs = [];
}, EVERY_MS);
