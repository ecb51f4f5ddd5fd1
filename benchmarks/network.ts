/** `gameday bench network`: how long it takes to give nodes namespaces, and to cut them apart. About 15 seconds. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { MODULE_ENDING } from '../basics/installation.ts';
import type { Bench, Metric } from '../orchestrator/model/benchmark.ts';
import { namespaceAvailable } from '../orchestrator/programs/namespaces/availability.ts';
import { inOwn } from '../orchestrator/programs/namespaces/own.ts';
import { alone, median } from './bench.ts';
import type { Times } from './network/measure.ts';

const COUNTS = [3, 50];
const REPEATS = 5;
const MEASURE = join(import.meta.dirname, `network/measure${MODULE_ENDING}`);

export const network: Bench = {
  name: 'network',
  summary: 'the time to set up network namespaces for 3 and 50 nodes, and to partition them into halves',
  async run({ signal, onProgress }) {
    const available = namespaceAvailable('network');
    if (available !== true) return { bench: 'network', metrics: [], notes: [available] };
    const metrics: Metric[] = [];
    for (const count of COUNTS) {
      onProgress(`${count} nodes`);
      const samples: Times[] = [];
      while (samples.length < REPEATS) samples.push(await measure(count, signal));
      for (const step of ['set_up', 'cut', 'heal'] as const)
        metrics.push(alone(`${step}_${count}_nodes_ms`, median(samples.map((times) => times[step])), 'ms'));
    }
    return { bench: 'network', metrics, notes: [`each figure is the median of ${REPEATS}`] };
  },
};

async function measure(count: number, signal: AbortSignal): Promise<Times> {
  const { words, environment } = inOwn(['network'], [process.execPath, MEASURE, String(count)]);
  const { stdout } = await promisify(execFile)(words[0]!, words.slice(1), { env: environment, signal });
  return JSON.parse(stdout) as Times;
}
