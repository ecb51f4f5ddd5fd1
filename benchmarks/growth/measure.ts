/** Measures `run`, the judge and `report` at one size. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { type RunDirectory, readRecord, runsIn } from '../../orchestrator/context/directory.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { RUN_FILES } from '../../orchestrator/model/record.ts';
import { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';
import { obtain } from '../../tools/obtain.ts';
import { type Cost, costOf } from './cost.ts';
import { projectOf, SCENARIO, writeHome } from './home.ts';
import { lengthen } from './lengthen.ts';
import { startNodes } from './nodes.ts';
import { LENGTHENING, type Size } from './sizes.ts';
import { startTeam, teamProject } from './team.ts';

const DATA = '.gameday';

export const STEPS = ['run', 'judge', 'report'] as const;

export interface Measurement extends Readonly<Record<(typeof STEPS)[number], Cost>> {
  readonly pageBytes: number;
  /** Says what the judge found, which shows that it has done its work. */
  readonly outcome: string;
}

function gamedayIn(home: string, { root, signal }: BenchContext) {
  return (words: readonly string[], until?: string) =>
    costOf({
      arguments: [join(root, 'bin/gameday.mjs'), ...words],
      workingDirectory: home,
      environment: { GAMEDAY_DIRECTORY: join(home, DATA), GAMEDAY_GRAFANA: 'off' },
      signal,
      until,
    });
}

/** @param home a folder that does not exist yet */
export async function measure(size: Size, home: string, context: BenchContext): Promise<Measurement> {
  const { runId, signal } = context;
  const gameday = gamedayIn(home, context);
  const nodes = await startNodes(size);
  writeHome(home, projectOf(size), nodes.urls);
  const run = await gameday(['run', SCENARIO, '--ci']).finally(nodes.close);
  const directory = runsIn(join(home, DATA))[0]!;
  const registry = new ProcessRegistry({ file: join(home, RUN_FILES.processes), runId, runDirectory: home });
  await lengthen(directory, LENGTHENING, { signal, registry, tools: await obtain(['prometheus'], { signal }) });
  const judge = await gameday(['recheck'], 'writing the report');
  const report = await gameday(['report']);
  const pageBytes = statSync(join(directory.path, RUN_FILES.reportHtml)).size;
  return { run, judge, report, pageBytes, outcome: outcomeOf(directory) };
}

/** Runs the large team's service once with the most rules, and judges that run by each number of rules. */
export async function measureTeam(rules: readonly number[], home: string, context: BenchContext) {
  const gameday = gamedayIn(home, context);
  const nodes = await startTeam();
  writeHome(home, teamProject(Math.max(...rules)), nodes.urls);
  const costs = new Map([['run', await gameday(['run', SCENARIO, '--ci']).finally(nodes.close)]]);
  costs.set('recheck', await gameday(['recheck']));
  for (const count of rules) {
    writeHome(home, teamProject(count), nodes.urls);
    costs.set(`judge_${count}_rules`, await gameday(['recheck', '--rules', 'current']));
  }
  return { costs, outcome: outcomeOf(runsIn(join(home, DATA))[0]!) };
}

function outcomeOf(directory: RunDirectory): string {
  const { criteria } = readRecord(directory).verdict!;
  const count = (wanted: string) => criteria.filter(({ result }) => result === wanted).length;
  const firings = criteria.reduce((sum, { firing }) => sum + firing.length, 0);
  return `${count('pass')} criteria pass, ${count('fail')} fail, ${count('inconclusive')} are inconclusive; ${firings} firings`;
}
