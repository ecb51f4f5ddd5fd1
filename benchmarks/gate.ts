/** `gameday bench gate`: how often the gate is wrong, by resampling pairs of one version against itself. */

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type GateRecord, measuresOf, type Trials } from '../orchestrator/gate/index.ts';
import type { Bench, BenchContext } from '../orchestrator/model/benchmark.ts';
import { alone } from './bench.ts';
import { resample } from './gate/resample.ts';
import { type Target, verdictsOf } from './targets.ts';

const SLOWDOWNS = [5, 10, 15, 20];
const TARGETS: readonly Target[] = [
  { metric: 'false_fail_rate', of: 'value', is: 'below', bound: 0.01 },
  { metric: 'detection_rate_20', of: 'value', is: 'at least', bound: 0.95 },
];

export const gate: Bench = {
  name: 'gate',
  summary: 'how often the regression gate fails an unchanged version, and how often it finds a slower one',
  selectable: [
    'false_fail_rate',
    'inconclusive_rate',
    'pairs_mean',
    ...SLOWDOWNS.map((each) => `detection_rate_${each}`),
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
      "a slowdown is planted by scaling one of the head's figures; each rate is that of the figure in which it is hardest to find",
    ];
    for (const slowdown of SLOWDOWNS) {
      context.signal.throwIfAborted();
      const rates = new Map<string, number>();
      for (const measure of measuresOf(recorded))
        rates.set(measure.key, (await resample(recorded, seeds, { measure, factor: 1 + slowdown / 100 })).fail);
      metrics.push(alone(`detection_rate_${slowdown}`, Math.min(...rates.values()), 'share'));
      notes.push(`${slowdown} % found: ${[...rates].map((rate) => rate.join(' ')).join(', ')}`);
    }
    return {
      bench: 'gate',
      metrics: metrics.filter(({ name }) => only?.includes(name) ?? true),
      notes: [...notes, ...verdictsOf(metrics, TARGETS)],
    };
  },
};

/** The first round in the `gate.json` of the command that `record` runs. */
export function recordedPairs(): Trials {
  return JSON.parse(readFileSync(join(import.meta.dirname, 'gate/pairs.json'), 'utf8')) as Trials;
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
