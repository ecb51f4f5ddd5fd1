import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const FIRST_MS = 30_000;
const SPREAD_MS = 60_000;

/**
 * V8 compacts the heap 100 s after the last full collection. Processes that started together would all do so at once, which
 * stalls a dozen on two cores for a second. One collection at a time of its own gives each process another rhythm.
 * @param share from 0 to 1, and different for each process
 */
export function staggerCollections(share: number): void {
  setFlagsFromString('--expose-gc');
  setTimeout(() => runInNewContext('gc()'), FIRST_MS + share * SPREAD_MS).unref();
}
