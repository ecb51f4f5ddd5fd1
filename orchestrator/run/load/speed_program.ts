/** Prints once a second how fast its core is: how often a fixed piece of work would fit into a second. It uses about 1 % of that core. */
import { hash } from 'node:crypto';

const EVERY_MS = 50;
const PER_LINE = 20;
/** The slowest ones are left out: the scheduler has interrupted them. */
const KEPT = 17;

const DOCUMENT = JSON.stringify(
  Array.from({ length: 200 }, (_, id) => ({ id, name: `item ${id}`, tags: ['a', 'b'], value: 1.5 * id })),
);
const BYTES = Buffer.from(DOCUMENT.repeat(3));

/** Allocation and arithmetic, as a server does both. */
function work(): void {
  JSON.stringify(JSON.parse(DOCUMENT));
  hash('sha3-256', BYTES);
}

let timesMs: number[] = [];
setInterval(() => {
  // The first time fills the caches, so that what the system does to them does not count.
  work();
  const begunMs = performance.now();
  work();
  if (timesMs.push(performance.now() - begunMs) < PER_LINE) return;
  const kept = timesMs.sort((a, b) => a - b).slice(0, KEPT);
  console.log(Math.round((1000 * KEPT) / kept.reduce((sum, ms) => sum + ms)));
  timesMs = [];
}, EVERY_MS);
