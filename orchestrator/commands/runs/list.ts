/** `list --runs`: lists this project's runs with their verdicts and main figures. */

import { counted } from '../../../basics/counted.ts';
import { isLocked, type RunDirectory, readRecord } from '../../context/directory.ts';
import { formatDuration } from '../../model/duration.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import type { Result } from '../../model/verdict.ts';
import { columns, headedColumns, resultPaints } from '../../print/columns.ts';
import { type MainFigures, mainFiguresOf, valueText } from '../../report/history/index.ts';
import { ProjectHistory } from '../../run/observe/project_history.ts';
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
  readonly figures: MainFigures;
}

export async function listRunsCommand(
  command: Context,
  flags: SystemFlags & { readonly json: boolean },
): Promise<ExitCode> {
  const context = await contextOf(command, flags);
  const history = new ProjectHistory(context.root, context.directories.data);
  await history.complete(context.signals.signal);
  const entries = new Map(history.read().entries.map((entry) => [entry.id, entry]));
  const runs = context.directories
    .ofProject()
    .map((directory) => ({ ...listed(directory), figures: mainFiguresOf(entries.get(directory.id)) }))
    .filter(({ system }) => isChosen(context, flags, system));
  const ids = new Set(runs.map(({ id }) => id));
  const pruned = [...entries.values()].filter(
    ({ id, kind, system }) => kind === 'run' && !ids.has(id) && isChosen(context, flags, system),
  );
  if (flags.json) printJson(context, { runs });
  else if (runs.length > 0) print(context, table(context, runs));
  else if (pruned.length === 0) {
    const start = `There are no runs yet: \`${programName(context)} start\` makes one.`;
    note(context, flags.system === undefined ? start : `There are no runs of ${flags.system} yet.`);
  }
  if (!flags.json && pruned.length > 0)
    note(context, `\`${programName(context)} open\` also shows ${counted(pruned.length, 'pruned run')}.`);
  return EXIT.pass;
}

function listed(directory: RunDirectory): Omit<ListedRun, 'figures'> {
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

/** The columns that a narrow terminal drops, in this order. An id contains the first two. */
const SPARE = ['scenario', 'started (UTC)', 'took', 'p50', 'served'];

function table({ terminal }: Context, runs: readonly ListedRun[]): string {
  const { outColors } = terminal;
  const rows = [
    ['verdict', 'started (UTC)', 'took', 'served', 'p50', 'p95', 'errors', 'id', 'scenario'],
    ...runs.map(({ id, scenario, startedAt, verdict, seconds, figures }) => [
      verdict,
      startedAt?.slice(0, 19).replace('T', ' ') ?? '–',
      seconds === null ? '–' : formatDuration(Math.round(seconds) * 1000),
      valueText(figures.throughput, '/s'),
      valueText(figures.p50, 's'),
      valueText(figures.p95, 's'),
      valueText(figures.errors, 'percentunit'),
      id,
      scenario ?? '–',
    ]),
  ];
  const without = (count: number) =>
    rows.map((row) => row.filter((_, column) => !SPARE.slice(0, count).includes(rows[0]![column]!)));
  const fits = (some: string[][]) =>
    columns(some)
      .split('\n')
      .every((line) => line.length <= widthOf(terminal.stdout));
  const fitting = SPARE.map((_, count) => without(count)).find(fits) ?? without(SPARE.length);
  const paints: Partial<Record<string, (text: string) => string>> = resultPaints(outColors);
  return headedColumns(fitting, outColors, (cell, column) =>
    column === 0 ? (paints[cell.trim()]?.(cell) ?? cell) : cell,
  );
}
