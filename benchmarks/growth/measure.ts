/** Measures `run`, the judge and `report` at one size. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { type RunDirectory, readRecord, runsIn } from '../../orchestrator/context/directory.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { RUN_FILES } from '../../orchestrator/model/record.ts';
import { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';
import { obtain } from '../../tools/obtain.ts';
import { type Cost, costOf } from './cost.ts';
import { SCENARIO, writeHome } from './home.ts';
import { lengthen } from './lengthen.ts';
import { startNodes } from './nodes.ts';
import { LENGTHENING, type Size } from './sizes.ts';

export const STEPS = ['run', 'judge', 'report'] as const;

export interface Measurement extends Readonly<Record<(typeof STEPS)[number], Cost>> {
  readonly pageBytes: number;
  /** Says what the judge found, which shows that it has done its work. */
  readonly outcome: string;
}

/** @param home a folder that does not exist yet */
export async function measure(size: Size, home: string, { root, runId, signal }: BenchContext): Promise<Measurement> {
  const data = join(home, '.gameday');
  const gameday = (words: readonly string[], until?: string) =>
    costOf({
      arguments: [join(root, 'bin/gameday.mjs'), ...words],
      workingDirectory: home,
      environment: { GAMEDAY_DIRECTORY: data, GAMEDAY_GRAFANA: 'off' },
      signal,
      until,
    });
  const nodes = await startNodes(size);
  writeHome(home, size, nodes.urls);
  const run = await gameday(['run', SCENARIO, '--ci']).finally(nodes.close);
  const directory = runsIn(data)[0]!;
  const registry = new ProcessRegistry({ file: join(home, RUN_FILES.processes), runId, runDirectory: home });
  await lengthen(directory, LENGTHENING, { signal, registry, tools: await obtain(['prometheus'], { signal }) });
  const judge = await gameday(['recheck'], 'writing the report');
  const report = await gameday(['report']);
  const pageBytes = statSync(join(directory.path, RUN_FILES.reportHtml)).size;
  return { run, judge, report, pageBytes, outcome: outcomeOf(directory) };
}

function outcomeOf(directory: RunDirectory): string {
  const { criteria } = readRecord(directory).verdict!;
  const count = (wanted: string) => criteria.filter(({ result }) => result === wanted).length;
  const firings = criteria.reduce((sum, { firing }) => sum + firing.length, 0);
  return `${count('pass')} criteria pass, ${count('fail')} fail, ${count('inconclusive')} are inconclusive; ${firings} firings`;
}
