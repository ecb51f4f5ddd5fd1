/** `list --runs`: lists this project's runs with their verdicts. */

import { isLocked, type RunDirectory, readRecord } from '../../context/directory.ts';
import { formatDuration } from '../../model/duration.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import type { Result } from '../../model/verdict.ts';
import { columns, headedColumns, resultPaints } from '../../print/columns.ts';
import { type Context, note, print, printJson, programName } from '../cli/context.ts';
import { contextOf, isChosen, type SystemFlags } from '../cli/system_choice.ts';
import { widthOf } from '../cli/terminal.ts';

/** The state `none` means that the run was interrupted or could not run, and has no verdict. */
type State = Result | 'running' | 'none' | 'unreadable';

/** A run in the output of `--json`. The fields of an unreadable record are null. */
export interface ListedRun {
  readonly id: string;
  readonly scenario: string | null;
  readonly system: string | null;
  /** The time is in ISO 8601, in UTC. */
  readonly startedAt: string | null;
  readonly verdict: State;
  readonly seconds: number | null;
  readonly directory: string;
}

export async function listRunsCommand(
  command: Context,
  flags: SystemFlags & { readonly json: boolean },
): Promise<ExitCode> {
  const context = await contextOf(command, flags);
  const runs = context.directories
    .ofProject()
    .map(listed)
    .filter(({ system }) => isChosen(context, flags, system));
  if (flags.json) printJson(context, { runs });
  else if (runs.length === 0 && flags.system !== undefined) note(context, `There are no runs of ${flags.system} yet.`);
  else if (runs.length === 0) note(context, `There are no runs yet: \`${programName(context)} start\` makes one.`);
  else print(context, table(context, runs));
  return EXIT.pass;
}

function listed(directory: RunDirectory): ListedRun {
  const { id, path } = directory;
  try {
    const { scenario, system, startedAt, phases, verdict } = readRecord(directory);
    const end = Math.max(startedAt, ...phases.map((phase) => phase.to ?? phase.from));
    return {
      id,
      scenario: scenario.id,
      system,
      startedAt: new Date(startedAt).toISOString(),
      verdict: verdict?.result ?? (isLocked(path) ? 'running' : 'none'),
      seconds: (end - startedAt) / 1000,
      directory: path,
    };
  } catch {
    return { id, scenario: null, system: null, startedAt: null, verdict: 'unreadable', seconds: null, directory: path };
  }
}

function table({ terminal }: Context, runs: readonly ListedRun[]): string {
  const { outColors } = terminal;
  const rows = [
    ['verdict', 'started (UTC)', 'took', 'id', 'scenario'],
    ...runs.map(({ id, scenario, startedAt, verdict, seconds }) => [
      verdict,
      startedAt?.slice(0, 19).replace('T', ' ') ?? '–',
      seconds === null ? '–' : formatDuration(Math.round(seconds) * 1000),
      id,
      scenario ?? '–',
    ]),
  ];
  // An id contains the scenario's name, so a narrow terminal drops the last column.
  const isNarrow = columns(rows)
    .split('\n')
    .some((line) => line.length > widthOf(terminal.stdout));
  const paints: Partial<Record<string, (text: string) => string>> = resultPaints(outColors);
  return headedColumns(isNarrow ? rows.map((row) => row.slice(0, -1)) : rows, outColors, (cell, column) =>
    column === 0 ? (paints[cell.trim()]?.(cell) ?? cell) : cell,
  );
}
