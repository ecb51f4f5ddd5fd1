/** From the command line of `npm test` to the stages that it runs. */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import { closest } from 'fastest-levenshtein';
import { counted } from '../../basics/counted.ts';
import { systems } from '../../services/index.ts';
import { allTestFiles, MODES, type Mode, type TestFile } from './modes.ts';
import { PROGRAMS } from './needs.ts';
import { isSelected, type Selection } from './selection.ts';
import type { SkipPolicy } from './skips.ts';
import type { Stage } from './stage.ts';
import { alone, inSuites, kubernetes, lint, rules, together, tools, types } from './stages.ts';

export const USAGE = `usage: npm test [-- SYSTEM…] [-- FILE…] [-- --only STAGE] [-- --strict] [-- --without NEED]\nsystems: ${Object.keys(systems).join(', ')}`;

export class UsageError extends Error {}

/** Stages that run one after the other. The lanes of a phase run at the same time. */
type Lane = readonly Stage[];
type Phase = readonly Lane[];

export interface Plan {
  readonly phases: readonly Phase[];
  /** The test files that the phases run. */
  readonly files: readonly TestFile[];
  readonly selection: Selection;
  readonly skipPolicy: SkipPolicy;
  /** Lines for the end of the output: what `--without` has left out. */
  readonly notes: readonly string[];
}

/** @param parameters the mode, and what followed `--` */
export function plan(root: string, parameters: readonly string[]): Plan {
  const { values, positionals } = parse(parameters);
  const { only, strict = false, without = [] } = values;
  const [modeName = 'test', ...named] = positionals;
  const mode = MODES[known('mode', modeName, Object.keys(MODES))]!;
  const selection = select(root, named);
  const hasPaths = selection.paths.length > 0;

  // A file that is named runs whatever its kind. Only its own command starts a Kubernetes cluster.
  const candidates = (hasPaths && modeName !== 'kubernetes' ? MODES.full! : mode).choose(allTestFiles(root));
  // The tests in dev/checks/ look at the whole tree, so they concern every system.
  const isOfEverySystem = ({ path }: TestFile) => selection.chosen.length > 0 && path.startsWith('dev/checks/');
  const selected = candidates.filter((file) => isOfEverySystem(file) || isSelected(root, file.path, selection));
  const wanted = selected.filter(({ machine }) => machine === undefined || !without.includes(machine));
  if (wanted.length === 0)
    throw new UsageError(`no tests${named.length > 0 ? ` in ${named.join(', ')}` : ' are left'}`);
  const notes = without.flatMap((need) => {
    const count = selected.filter(({ machine }) => machine === need).length;
    return count > 0 ? `left out by --without ${need}: ${counted(count, 'file')}` : [];
  });

  const all = arrange(wanted, hasPaths ? [] : mode.checks);
  const names = all.flat(2).map(({ name }) => name);
  for (const name of only ?? []) known('stage', name, names);
  const isAskedFor = (name: string) => only?.includes(name) ?? true;
  const phases = all.map((lanes) => lanes.map((lane) => lane.filter(({ name }) => isAskedFor(name))));
  const files = wanted.filter((file) => isAskedFor(stageName(file)));
  return { phases, files, selection, skipPolicy: { strict, without }, notes };
}

function stageName({ kind, machine, programs, titles }: TestFile): string {
  if (machine === 'kubernetes') return 'kubernetes';
  if (kind === 'integration' && programs.length > 0) return 'runs';
  const isAlone = machine === 'quiet-machine' || machine === 'fast-machine' || titles !== undefined;
  return isAlone ? 'alone' : kind;
}

function arrange(files: readonly TestFile[], checks: Mode['checks']): Phase[] {
  const tests = (name: string, create: (files: readonly TestFile[]) => Stage): Lane => {
    const own = files.filter((file) => stageName(file) === name);
    return own.length > 0 ? [create(own)] : [];
  };
  const needed = [...files.flatMap(({ programs }) => programs), ...(checks.includes('rules') ? ['promtool'] : [])];
  const programs = PROGRAMS.filter((program) => needed.includes(program));
  const check = (stage: Stage): Lane => (checks.some((name) => name === stage.name) ? [stage] : []);
  const integration = tests('integration', (own) => inSuites('integration', own, 3));
  const unit = tests('unit', (own) => inSuites('unit', own, availableParallelism()));
  const builds = programs.length > 0 ? [tools(programs)] : [];
  // The stages that need no program come first. Tests wait much of the time, so it takes three lanes to keep the cores busy.
  const short: Phase = [[...check(lint), ...check(types)], unit, [...integration, ...builds, ...check(rules)]];
  // A run that waits for the processors is inconclusive, so runs begin when the builds and the unit tests have ended.
  const later: Lane = [
    ...tests('runs', (own) => inSuites('runs', own, 2)),
    ...tests('long', (own) => together('long', own, 4)),
    ...tests('alone', (own) => alone('alone', own)),
    ...tests('kubernetes', kubernetes),
  ];
  return [short, [later]];
}

function parse(parameters: readonly string[]) {
  const options = {
    only: { type: 'string', multiple: true },
    strict: { type: 'boolean' },
    without: { type: 'string', multiple: true },
  } as const;
  try {
    return parseArgs({ args: [...parameters], options, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

function select(root: string, named: readonly string[]): Selection {
  const names = Object.keys(systems);
  const isFile = (name: string) => !names.includes(name) && existsSync(name);
  const paths = named.filter(isFile).map((path) => relative(root, path));
  const chosen = named.filter((name) => !isFile(name));
  for (const system of chosen) known('system', system, names);
  if (paths.length > 0 && chosen.length > 0) throw new UsageError('name either systems or files');
  return { systems: names, chosen, paths };
}

function known(kind: string, name: string, names: readonly string[]): string {
  if (names.includes(name)) return name;
  throw new UsageError(
    `unknown ${kind} "${name}": did you mean "${closest(name, names)}"? There are: ${names.join(', ')}.`,
  );
}
