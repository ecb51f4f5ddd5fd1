/**
 * Entry point of a worker thread that explores one space; see `search.ts`.
 *
 * A search has to copy and compare the whole state of a core, and no program can read the private fields of another
 * class. So this thread loads the cores with each `#name` renamed to `$name`. Nothing else in them changes.
 */
import { registerHooks } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';
import type { Assignment } from './search.ts';

const OPENED = /\/(services\/[^/]+\/core|simulator\/[^/]+)\//;
const PRIVATE_NAME = /(?<=[\s.*])#(?=[a-z])/g;
const root = new URL('../..', import.meta.url).href;

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (!url.startsWith(root) || !OPENED.test(url.slice(root.length - 1))) return loaded;
    const source = typeof loaded.source === 'string' ? loaded.source : new TextDecoder().decode(loaded.source);
    return { ...loaded, source: source.replaceAll(PRIVATE_NAME, '$') };
  },
});

// These are imported only now, so that they go through the hook.
const { simulatedSystem } = await import('../systems.ts');
const { explore } = await import('./explore.ts');

const { system, bug, space } = workerData as Assignment;
const chosen = simulatedSystem(system).spaces!(bug).find(({ name }) => name === space)!;
parentPort?.postMessage(explore(chosen, (sofar) => parentPort?.postMessage(sofar)));
