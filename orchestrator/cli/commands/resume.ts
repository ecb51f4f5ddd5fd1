/** `resume`: goes on with a run whose orchestrator was killed. */
import { findLeftovers } from '../../cluster/leftovers.ts';
import { Orphan } from '../../resume/orphan.ts';
import { isLocked, readRecord } from '../../run/directory.ts';
import { type Context, programName } from '../context.ts';
import { type ExitCode, UsageError } from '../exit_code.ts';
import { oneSystem } from '../system_choice.ts';
import { conclude, type RunFlags, runOne, showResult } from './run.ts';

export type ResumeFlags = Pick<RunFlags, 'json' | 'inconclusive'>;

export async function resumeCommand(command: Context, word: string | undefined, flags: ResumeFlags): Promise<ExitCode> {
  const directory = command.directories.find(word, command.workingDirectory);
  const record = readRecord(directory);
  const program = programName(command);
  if (isLocked(directory.path)) throw new UsageError(`${record.id} is still running: \`${program} watch\` shows it`);
  const orphan = Orphan.find(directory.path, record);
  if (typeof orphan === 'string') {
    const isLeft = findLeftovers(command.directories.base).leftovers.some(({ runId }) => runId === record.id);
    const first = isLeft ? `\`${program} down --all\` stops its processes, and ` : '';
    throw new UsageError(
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
