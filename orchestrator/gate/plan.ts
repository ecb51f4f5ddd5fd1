/** Plans a gate: finds the two versions, and the systems that their difference can affect. */

import type { Systems } from '../inputs/manifest/systems.ts';
import { GamedayError } from '../model/error.ts';
import type { SystemResult } from '../model/gate.ts';
import type { RunDirectories } from '../run/directory.ts';
import { unmeasured } from './compare.ts';
import { affectsBundledSystem } from './regression/reach.ts';
import { Repository, type Version } from './repository.ts';
import { findStored, type Stored } from './stored.ts';
import { EXPECTED, findWaiver } from './waiver.ts';

export interface PlanFlags {
  readonly base: string;
  readonly head: string;
  readonly all: boolean;
  readonly perfRegressionExpected: boolean;
}

export interface GatePlan {
  readonly repository: Repository;
  readonly base: Version | Stored;
  readonly head: Version;
  /** The worktree has uncommitted changes that the head lacks. */
  readonly leavesOutChanges: boolean;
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

interface PlanContext {
  readonly systems: Systems;
  readonly directories: RunDirectories;
  readonly workingDirectory: string;
}

export async function planGate(
  names: readonly string[],
  flags: PlanFlags,
  { systems, directories, workingDirectory }: PlanContext,
): Promise<GatePlan> {
  const repository = await Repository.of(systems.home);
  const base = (await repository.version(flags.base)) ?? findStored(flags.base, directories, workingDirectory);
  if (base === undefined)
    throw new GamedayError(
      'USAGE',
      `--base ${flags.base} is neither a commit nor a stored run; in a shallow clone, fetch it first`,
    );
  const worktree = await repository.worktree();
  const head = flags.head === 'worktree' ? worktree : await repository.version(flags.head);
  if (head === undefined) throw new GamedayError('USAGE', `--head ${flags.head} is neither a commit nor "worktree"`);
  const flag = flags.perfRegressionExpected ? `--${EXPECTED}` : undefined;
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
      throw new GamedayError('USAGE', `${base.name} has no conclusive figures of ${names.join(', ')}`);
    return { ...choose(known, 'the base has no conclusive figures of it'), expected: flag };
  }
  const changed = await repository.changed(base, head);
  const common = await repository.commonCommit(base.commit!, head.commit);
  const isReached = (name: string) =>
    flags.all || (systems.manifestFile === undefined ? affectsBundledSystem(name, changed) : changed.length > 0);
  const waiver =
    flag === undefined ? await findWaiver(repository, base.commit!, head.commit ?? 'HEAD', flags.base) : {};
  return {
    ...choose(names.filter(isReached), 'no changed file reaches it; --all measures it anyway'),
    branchPoint: common === base.commit ? undefined : common?.slice(0, 7),
    expected: flag ?? waiver.by,
    waiverWarning: waiver.warning,
    changed,
  };
}
