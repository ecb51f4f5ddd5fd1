// @needs prometheus

import { afterAll, expect, test } from '@jest/globals';
import { runRegistry } from '../../../../orchestrator/run/open_run.ts';
import { firingRules } from '../../../../orchestrator/run/prometheus/command_rules.ts';
import { Playground, root } from '../../../../orchestrator/testing/cli.ts';
import { obtain } from '../../../../tools/obtain.ts';
import { toSeries } from './findings.ts';
import { fitLine } from './fit.ts';
import type { ScaleRun } from './runs.ts';
import { describeFiring } from './sections.ts';

const playground = new Playground();
afterAll(() => playground.remove());

function run(name: string, { memory = 30e6, network = 0.1, recovery = 5, isComparison = false }): ScaleRun {
  const figures = { memoryBytesPerNode: memory, recoverySeconds: recovery, timeline: [{ used: { network } }] };
  return { name, nodes: 5000, isComparison, made: { figures } } as unknown as ScaleRun;
}

test('Prometheus finds the figures that are beyond their limits, and the fit that is poor', async () => {
  const runs = [
    ...[run('good', {}), run('large', { memory: 600e6 }), run('loud', { network: 0.6 }), run('late', { recovery: 31 })],
    run('compared', { recovery: 31, isComparison: true }),
  ];
  const fits = {
    throughputByCores: fitLine([
      [1, 1],
      [2, 3],
      [3, 2],
    ]),
    latency: fitLine([
      [1, 1],
      [2, 2],
      [3, 3],
    ]),
  };
  const scratch = playground.directory;
  const place = {
    root,
    scratch,
    tools: await obtain(['prometheus'], {}),
    signal: new AbortController().signal,
    registry: runRegistry({ id: 'scale', path: scratch }),
  };
  const firing = await firingRules('scale', (now) => toSeries(runs, fits, now), place);
  expect(firing.map(describeFiring).sort()).toEqual([
    'ScaleFitPoor: the R² of the throughput is 0.25',
    'ScaleLimitExceeded: "late" takes 31 s to recover',
    'ScaleLimitExceeded: "loud" uses 60 % of the bandwidth',
    'ScaleLimitExceeded: a node of "large" needs an estimated 600 MB',
  ]);
});
