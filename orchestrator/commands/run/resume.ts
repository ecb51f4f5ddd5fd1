/** `resume`: goes on with a run whose orchestrator was killed. */

import { Orphan } from '../../backends/processes/resume/orphan.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { findLeftovers } from '../../programs/process/leftovers.ts';
import { isLocked, readRecord } from '../../run/directory.ts';
import { type Context, programName } from '../cli/context.ts';
import { oneSystem } from '../cli/system_choice.ts';
import { conclude, type RunFlags, runOne, showResult } from './command.ts';

export type ResumeFlags = Pick<RunFlags, 'json' | 'inconclusive'>;

export async function resumeCommand(command: Context, word: string | undefined, flags: ResumeFlags): Promise<ExitCode> {
  const directory = command.directories.find(word, command.workingDirectory);
  const record = readRecord(directory);
  const program = programName(command);
  if (isLocked(directory.path))
    throw new GamedayError('USAGE', `${record.id} is still running: \`${program} watch\` shows it`);
  const orphan = Orphan.find(directory.path, record);
  if (typeof orphan === 'string') {
    const isLeft = findLeftovers(command.directories.base).leftovers.some(({ runId }) => runId === record.id);
    const first = isLeft ? `\`${program} down --all\` stops its processes, and ` : '';
    throw new GamedayError(
      'USAGE',
      `cannot resume ${record.id}: ${orphan}. ${first}\`${program} recheck ${record.id}\` judges what it has stored`,
    );
  }
  const { context, name } = await oneSystem(command, record.manifestFile ?? record.system);
  const { scenario, scenarioPath: file, seed } = record;
  const loaded = {
    scenario,
    file,
    manifest: await context.systems.manifest(name),
    home: context.systems.home,
    warnings: [],
  };
  const result = await runOne(context, loaded, { seed, keep: false }, { orphan, traceShare: orphan.state.traceShare });
  if (!flags.json) showResult(context, result);
  return conclude(context, [result], flags);
}
