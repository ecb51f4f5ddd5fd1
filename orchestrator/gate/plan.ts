/** Plans a gate: finds the two versions, and the systems that their difference can affect. */

import type { ParameterValues } from '../../api/system.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { Repository, tryGit, type Version } from '../inputs/versions/repository.ts';
import { GamedayError } from '../model/error.ts';
import { describeValues, unknownParameter } from '../model/parameters.ts';
import { expectedRunMs } from '../model/scenario.ts';
import { describeWorkload, unmeasured } from './compare.ts';
import type { GateHost } from './context.ts';
import type { GateOptions } from './options.ts';
import type { Side, SystemResult } from './record.ts';
import { PAIRS_MAX, PAIRS_MIN } from './regression/sequence.ts';
import { droppedFaults, isLocal, loadScenario } from './scenarios.ts';
import { findStored, type Stored } from './stored.ts';
import { EXPECTED, findWaiver } from './versions/waiver.ts';

/** The estimated time for one pair, including the start of the clusters and of k6. */
const PAIR_MS = 25_000;
const PAIR_IN_PODS_MS = 60_000;

export type GatePlan = PlanOfVersions | PlanOfValues;

export interface PlanOfVersions extends Choice {
  readonly repository: Repository;
  readonly base: Version | Stored;
  readonly head: Version;
}

/** Both sides run the files as they are, so this needs neither git nor a build. */
interface PlanOfValues
  extends Choice,
    Readonly<Record<Side, { readonly name: string; readonly values: ParameterValues }>> {
  readonly repository?: undefined;
}

interface Choice {
  /** Whether the worktree has uncommitted changes that the head lacks. */
  readonly leavesOutChanges?: boolean;
  readonly expected?: string;
  /** Why a commit that seems to announce a regression does not count. */
  readonly waiverWarning?: string;
  /** The changed files, relative to the repository's root; absent with a stored base. */
  readonly changed?: readonly string[];
  /** The last common commit; set only when the base has commits that the head lacks. */
  readonly branchPoint?: string;
  readonly reached: readonly string[];
  readonly skipped: readonly SystemResult[];
}

/** Reads `NAME=VALUE`. The name may be that of a chart's value or image, but no path of a stored run. */
function assignmentIn(word: string): ParameterValues | undefined {
  const [, name, value] = /^((?:image\/)?[\w.[\]-]+)=(\P{Cc}*)$/u.exec(word) ?? [];
  return name === undefined ? undefined : { [name]: value! };
}

/** Returns undefined unless the command line compares values of a parameter. A branch may have `=` in its name. */
export async function planValues(
  files: ReadonlyMap<string, string>,
  options: GateOptions,
  host: GateHost,
): Promise<GatePlan | undefined> {
  const read = async (word: string) => {
    const values = assignmentIn(word);
    return values &&
      (await tryGit(host.systems.home, ['rev-parse', '--verify', '--end-of-options', word])) === undefined
      ? values
      : undefined;
  };
  const [base, head] = [await read(options.base), await read(options.head)];
  if (base === undefined && head === undefined) return undefined;
  const usage = (message: string) => new GamedayError('USAGE', message);
  if (base === undefined || (head === undefined && options.head !== 'worktree'))
    throw usage(
      'compare two commits or two values, as in --base version=16 --head version=17; --set gives two commits the same value',
    );
  if (options.build !== undefined)
    throw usage('comparing two parameter values uses your files as they are: build them first, and omit --build');
  const [system, file] = [...files][0]!;
  const { manifest, scenario } = await loadScenario(file, host);
  const names = Object.keys({ ...base, ...head });
  const mistake = names.map((name) => unknownParameter(name, manifest)).find(Boolean);
  if (mistake !== undefined) throw usage(mistake);
  const sideOf = (given: ParameterValues = {}) => {
    const known = Object.entries({ ...scenario.parameters, ...given });
    const values = Object.fromEntries(known.filter(([name]) => names.includes(name)));
    return { name: describeValues(values) || 'the chart as it is', values };
  };
  const sides = { base: sideOf(base), head: sideOf(head) };
  if (sides.base.name === sides.head.name)
    throw usage(`both sides have ${sides.base.name}: pass a different value as --head`);
  return {
    ...sides,
    reached: [system],
    skipped: [],
    expected: options.perfRegressionExpected ? `--${EXPECTED}` : undefined,
  };
}

export async function planVersions(
  names: readonly string[],
  options: GateOptions,
  { systems, directories, workingDirectory }: GateHost,
): Promise<GatePlan> {
  const repository = await Repository.of(systems.home);
  const base = (await repository.version(options.base)) ?? findStored(options.base, directories, workingDirectory);
  if (base === undefined)
    throw new GamedayError(
      'USAGE',
      `--base ${options.base} is neither a commit nor a stored run; in a shallow clone, fetch it first`,
    );
  const worktree = await repository.worktree();
  const head = options.head === 'worktree' ? worktree : await repository.version(options.head);
  if (head === undefined) throw new GamedayError('USAGE', `--head ${options.head} is neither a commit nor "worktree"`);
  const flag = options.perfRegressionExpected ? `--${EXPECTED}` : undefined;
  const choose = (reached: readonly string[], reason: string) => ({
    repository,
    base,
    head,
    reached,
    leavesOutChanges: worktree.commit === undefined && head !== worktree,
    skipped: names.filter((name) => !reached.includes(name)).map((name) => unmeasured(name, 'skipped', reason)),
  });
  if ('systems' in base) {
    const known = names.filter((name) => base.systems.has(name));
    if (known.length === 0)
      throw new GamedayError('USAGE', `${base.name} has no conclusive measurements of ${names.join(', ')}`);
    return { ...choose(known, 'the base has no conclusive measurements of it'), expected: flag };
  }
  const changed = await repository.changed(base, head);
  const common = await repository.commonCommit(base.commit!, head.commit);
  const affected = (await Promise.all(names.map((name) => systems.manifest(name))))
    .filter((manifest) => options.all || changed.some((file) => manifest.isAffectedBy?.(file) ?? true))
    .map(({ name }) => name);
  const waiver =
    flag === undefined ? await findWaiver(repository, base.commit!, head.commit ?? 'HEAD', options.base) : {};
  return {
    ...choose(affected, 'no changed file affects it; --all measures it anyway'),
    branchPoint: common === base.commit ? undefined : common?.slice(0, 7),
    expected: flag ?? waiver.by,
    waiverWarning: waiver.warning,
    changed,
  };
}

/** Says what will be compared, and how long that takes. */
export function announcePlan(
  plan: GatePlan,
  scenarios: readonly LoadedScenario[],
  { pairs }: GateOptions,
  host: GateHost,
): void {
  const { say } = host;
  const { base, head, leavesOutChanges, expected, waiverWarning, branchPoint } = plan;
  say('base', 'systems' in base ? `${base.name}; without pairs the bounds are wider` : base.name);
  say('head', `${head.name}${leavesOutChanges ? '; uncommitted changes are not measured' : ''}`);
  if (expected !== undefined) say('expected', `a regression was announced by ${expected}`);
  if (waiverWarning !== undefined) say('warning', waiverWarning);
  if (branchPoint)
    say(
      'warning',
      `the base has commits that are not in the head: to judge only your change, use --base ${branchPoint}`,
    );
  const counts = pairs === undefined ? [PAIRS_MIN, PAIRS_MAX] : [pairs];
  for (const loaded of scenarios) {
    const { system } = loaded.scenario;
    const run = 'systems' in base ? base.systems.get(system)!.run : undefined;
    const [unit, eachMs] =
      'systems' in base
        ? ['trials', run ? expectedRunMs(run.scenario) : PAIR_MS]
        : ['pairs', isLocal(loaded, host) ? PAIR_MS : PAIR_IN_PODS_MS];
    const minutes = counts.map((count) => Math.ceil((count * eachMs) / 60_000)).join(' to ');
    say(
      'plan',
      `${system}: ${counts.join(' to ')} ${unit} of ${describeWorkload(run ?? loaded)}, about ${minutes} min; repeated if the result looks worse${pairs === undefined ? ' or is unclear' : ''}`,
    );
    for (const text of droppedFaults(loaded)) say('warning', text);
  }
}
