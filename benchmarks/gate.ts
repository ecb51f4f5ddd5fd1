/** `gameday bench gate`: how often the gate is wrong, by resampling pairs of one version against itself. */

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type GateRecord, isCoarse, measuresOf, type Trials } from '../orchestrator/gate/index.ts';
import type { Bench, BenchContext } from '../orchestrator/model/benchmark.ts';
import { alone } from './bench.ts';
import { NOISES } from './gate/noise.ts';
import { resample } from './gate/resample.ts';
import { type Target, verdictsOf } from './targets.ts';

const SLOWDOWNS = [5, 10, 15, 20];
/** The pairs of `examples/shop` in `gate/shop_*.json`, and the slowdowns of one of its routes. */
const SHOP = { machines: ['quiet', 'busy'], slowdowns: [10, 25] };
const SHOP_METRICS = [
  'false_fail_rate',
  'inconclusive_rate',
  ...SHOP.slowdowns.map((each) => `route_detection_rate_${each}`),
];
const NOISE_METRICS = ['false_fail_rate', 'pairs_mean'];
const TARGETS: readonly Target[] = [
  { metric: 'false_fail_rate', of: 'value', is: 'below', bound: 0.01 },
  { metric: 'jumping_false_fail_rate', of: 'value', is: 'below', bound: 0.001 },
  { metric: 'detection_rate_20', of: 'value', is: 'at least', bound: 0.95 },
  { metric: 'shop_busy_false_fail_rate', of: 'value', is: 'below', bound: 0.01 },
  { metric: 'shop_busy_route_detection_rate_25', of: 'value', is: 'at least', bound: 0.9 },
];

export const gate: Bench = {
  name: 'gate',
  summary: 'how often the regression gate fails an unchanged version, and how often it finds a slower one',
  selectable: [
    'false_fail_rate',
    'inconclusive_rate',
    'pairs_mean',
    ...SLOWDOWNS.map((each) => `detection_rate_${each}`),
    ...Object.keys(NOISES).flatMap((noise) => NOISE_METRICS.map((name) => `${noise}_${name}`)),
    ...SHOP.machines.flatMap((machine) => SHOP_METRICS.map((name) => `shop_${machine}_${name}`)),
  ],
  async run(context) {
    const { pairs, seeds = 10_000, only } = context.settings;
    const recorded = pairs === undefined ? recordedPairs() : await record(context, pairs);
    const same = await resample(recorded, seeds);
    const metrics = [
      alone('false_fail_rate', same.fail, 'share'),
      alone('inconclusive_rate', same.inconclusive, 'share'),
      alone('pairs_mean', same.pairs, 'pairs'),
    ];
    const notes = [
      `${seeds} resamplings of ${recorded.head.length} A/A pairs of kv, ${pairs === undefined ? 'from benchmarks/gate/pairs.json; --pairs 40 measures new ones' : 'measured now'}`,
      "a slowdown is planted by scaling one of the head's figures; each rate is for the figure in which the slowdown is hardest to detect",
      '`scattered` and `jumping` add made-up noise in the p99, the bytes, the memory and the start',
    ];
    for (const slowdown of SLOWDOWNS) {
      context.signal.throwIfAborted();
      const rates = new Map<string, number>();
      for (const measure of measuresOf(recorded).filter((each) => !isCoarse(each)))
        rates.set(measure.key, (await resample(recorded, seeds, { measure, factor: 1 + slowdown / 100 })).fail);
      metrics.push(alone(`detection_rate_${slowdown}`, Math.min(...rates.values()), 'share'));
      notes.push(`${slowdown} % found: ${[...rates].map((rate) => rate.join(' ')).join(', ')}`);
    }
    for (const [name, noise] of Object.entries(NOISES)) {
      const noisy = await resample(recorded, seeds, undefined, noise);
      metrics.push(
        alone(`${name}_false_fail_rate`, noisy.fail, 'share'),
        alone(`${name}_pairs_mean`, noisy.pairs, 'pairs'),
      );
    }
    for (const machine of SHOP.machines) {
      const rates = await routeRates(recordedPairs(`shop_${machine}`), seeds, context.signal);
      metrics.push(...SHOP_METRICS.map((name, index) => alone(`shop_${machine}_${name}`, rates[index]!, 'share')));
    }
    return {
      bench: 'gate',
      metrics: metrics.filter(({ name }) => only?.includes(name) ?? true),
      notes: [...notes, ...verdictsOf(metrics, TARGETS)],
    };
  },
};

/** Returns the values of `SHOP_METRICS`. Each slowdown is in the route in which it is hardest to find. */
async function routeRates(recorded: Trials, seeds: number, signal: AbortSignal): Promise<number[]> {
  const { fail, inconclusive } = await resample(recorded, seeds);
  const rates = [fail, inconclusive];
  for (const slowdown of SHOP.slowdowns) {
    let lowest = 1;
    for (const measure of measuresOf(recorded).filter(({ answers }) => answers !== undefined)) {
      signal.throwIfAborted();
      lowest = Math.min(lowest, (await resample(recorded, seeds, { measure, factor: 1 + slowdown / 100 })).fail);
    }
    rates.push(lowest);
  }
  return rates;
}

/** The first rounds in the `gate.json` of commands like the one that `record` runs. */
export function recordedPairs(name = 'pairs'): Trials {
  return JSON.parse(readFileSync(join(import.meta.dirname, `gate/${name}.json`), 'utf8')) as Trials;
}

async function record({ root, signal, onProgress }: BenchContext, pairs: number): Promise<Trials> {
  const words = `gate --base HEAD --head HEAD --system kv --all --pairs ${pairs} --inconclusive warn --json`.split(' ');
  const running = promisify(execFile)(process.execPath, [join(root, 'bin/gameday.mjs'), ...words], {
    cwd: root,
    signal,
  });
  running.child.stderr!.on('data', (text: string) => onProgress(text.trimEnd()));
  return (JSON.parse((await running).stdout) as { record: GateRecord }).record.systems[0]!.rounds[0]!;
}
