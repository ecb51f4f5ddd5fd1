/** `resume`: continues a run whose orchestrator was killed. */

import { backendOfRun } from '../../backends/index.ts';
import { isLocked } from '../../context/directory.ts';
import { recallSecrets } from '../../files/secret_digests.ts';
import { learnScenario } from '../../inputs/secrets/system.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { findLeftovers } from '../../programs/process/leftovers.ts';
import { liveSource, readMigrated } from '../../run/index.ts';
import { hostOf } from '../cli/backend_choice.ts';
import { type Context, programName } from '../cli/context.ts';
import { oneSystem } from '../cli/system_choice.ts';
import { conclude, showResult } from './command.ts';
import { type RunFlags, runOne } from './engine.ts';

export type ResumeFlags = Pick<RunFlags, 'json' | 'inconclusive'>;

export async function resumeCommand(command: Context, word: string | undefined, flags: ResumeFlags): Promise<ExitCode> {
  const directory = command.directories.find(word, command.workingDirectory);
  const record = readMigrated(directory);
  const program = programName(command);
  if (isLocked(directory.path))
    throw new GamedayError('USAGE', `${record.id} is still running: \`${program} watch\` shows it`);
  const backend = backendOfRun(record);
  const killedRun =
    (await backend?.findKilledRun?.({ directory, record })) ??
    `runs on the backend ${record.backend} cannot be resumed`;
  if (typeof killedRun === 'string') {
    const isLeft = findLeftovers(command.directories.base).leftovers.some(({ runId }) => runId === record.id);
    const first = isLeft ? `\`${program} down --all\` stops its processes, and ` : '';
    throw new GamedayError(
      'USAGE',
      `cannot resume ${record.id}: ${killedRun}. ${first}\`${program} recheck ${record.id}\` judges what it has stored`,
    );
  }
  const { context, name } = await oneSystem(command, record.manifestFile ?? record.system);
  const loaded = {
    scenario: killedRun.state.scenario ?? record.scenario,
    file: record.scenarioPath,
    manifest: await context.systems.manifest(name),
    home: context.systems.home,
    warnings: [],
  };
  recallSecrets(directory.path);
  learnScenario(loaded.scenario, loaded.manifest, loaded.home);
  const { driver } = await backend!.prepare(loaded, {}, hostOf(context));
  const source = liveSource({ ...driver, start: (options, run) => killedRun.cluster(options, run) });
  const result = await runOne(
    context,
    { loaded, backend: backend!, source, arguments: record.arguments ?? [] },
    {
      seed: record.seed,
      killedRun,
      failFast: record.arguments?.includes('--fail-fast'),
      traceShare: killedRun.state.traceShare,
    },
  );
  return conclude(context, [await showResult(context, result, flags)], flags);
}
