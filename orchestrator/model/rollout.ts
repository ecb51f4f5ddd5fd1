/**
 * A deployment, a rollout, an eviction, or a rolling restart with `judge: recovery`: its phases, what the clients saw in each, and what
 * that means. Pure.
 */

import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { shareText } from './clients.ts';
import { formatDuration } from './duration.ts';
import { FAILED_FEW } from './timeline/stretches.ts';

export interface Rollout {
  /** The old version, such as `main (1a2b3c4)`; absent for a restart. */
  readonly from?: string | undefined;
  /** The names of the migration files that have changed. Only those that a job has logged, if it has logged any. */
  readonly migrations?: readonly string[] | undefined;
  /** Each lasts until the next begins. */
  readonly phases: readonly Phase[];
  /** Why it did not get to its end. */
  readonly stopped?: (Pick<Harm, 'text' | 'cause'> & { readonly result: 'fail' | 'inconclusive' }) | undefined;
  /** Present if Kubernetes has replaced the replicas. It is meant to lose no request. */
  readonly supervised?: Supervised;
}

export interface Supervised {
  readonly way: 'rollout' | 'evict';
  readonly service: string;
  /** Set if the service takes no load. Its callers then decide whether requests fail. */
  readonly isDependency?: true;
  /** What in its settings lets requests fail while a replica starts or stops, or while none is ready. Each is a clause. */
  readonly flaws: { readonly [Kind in 'start' | 'stop' | 'gap']?: string | undefined };
}

export interface Phase {
  /**
   * `migration`: a job runs. `migrated`: the old code serves on the new schema. `stop` and `start`: a replica is replaced.
   * `mixed`: that one is ready, and others are still to come. `gap`: none is ready.
   */
  readonly kind: 'before' | 'migration' | 'migrated' | 'stop' | 'start' | 'mixed' | 'gap' | 'after';
  /** In epoch milliseconds. */
  readonly from: number;
  /** The job or the replica. */
  readonly member?: string;
  /** Set if no other replica can serve in its place. */
  readonly isOnlyReplica?: true;
  /** Absent until the load has ended. */
  readonly clients?: PhaseCounts;
}

export interface PhaseCounts {
  requests: number;
  failed: number;
  /** Those that got no answer, or a gateway's 502, 503 or 504. Absent in older records. */
  dropped?: number;
  /** Those that took over a second, and three times the usual p95; or were never answered. They may have failed, too. */
  stalled: number;
  /** The longest wait of a stalled request. */
  longestMs: number;
  checks: number;
  failedChecks: number;
}

/** What a rollout did to the clients. */
export interface Harm {
  /** The migration or the new version is at fault if it is `fail`. A `remark` is about the replacement of replicas. */
  readonly result: 'fail' | 'remark';
  readonly text: string;
  /** A clause that says why, if Kubernetes shows that. */
  readonly cause?: string | undefined;
  /** Set if a busy machine may explain it: requests only waited, or the settings of the pods show no flaw. */
  readonly waitedIn?: readonly Phase[];
}

/** A shorter wait may be due to the start of the job's container. */
const BLOCKED_MS_MIN = 2000;
const NAMED_MAX = 3;

export function countsOf(phases: readonly Phase[]): Required<PhaseCounts> {
  const all = phases.flatMap(({ clients }) => clients ?? []);
  const sum = (key: keyof PhaseCounts) => all.reduce((total, each) => total + (each[key] ?? 0), 0);
  return {
    requests: sum('requests'),
    failed: sum('failed'),
    dropped: sum('dropped'),
    stalled: sum('stalled'),
    longestMs: Math.max(0, ...all.map(({ longestMs }) => longestMs)),
    checks: sum('checks'),
    failedChecks: sum('failedChecks'),
  };
}

export function phaseName({ kind, member }: Phase, { from, supervised }: Rollout): string {
  if (supervised && (kind === 'stop' || kind === 'mixed'))
    return kind === 'stop' ? `pods of ${member} stop` : `no pod of ${member} stops`;
  return {
    before: 'before',
    migration: `${member} runs`,
    migrated: 'old code on the new schema',
    stop: `${member} stops`,
    start: `${member} starts`,
    mixed: from === undefined ? `${member} is back` : 'old and new code',
    gap: `no pod of ${member} is ready`,
    after: 'afterwards',
  }[kind];
}

/** Returns the gravest first. */
export function harmsOf(rollout: Rollout): Harm[] {
  if (rollout.supervised !== undefined) return ofSupervised(rollout, rollout.supervised);
  return [ofJobs(rollout), ofStarts(rollout), ...ofReplacements(rollout)].filter((harm) => harm !== undefined);
}

/** Says why the deployment fails, if it does. */
export function failureOf(rollout: Rollout): Harm | undefined {
  if (rollout.stopped?.result === 'fail') return { ...rollout.stopped, result: 'fail' };
  return harmsOf(rollout).find(({ result }) => result === 'fail');
}

function phasesOf({ phases }: Rollout, ...kinds: Phase['kind'][]): Phase[] {
  return phases.filter(({ kind }) => kinds.includes(kind));
}

/** Whether the phases have clearly more of these than the time before the rollout had. */
function hasMore(
  key: 'failed' | 'dropped' | 'failedChecks' | 'stalled',
  phases: readonly Phase[],
  rollout: Rollout,
): boolean {
  const [now, before] = [countsOf(phases), countsOf(phasesOf(rollout, 'before'))];
  const total = key === 'failedChecks' ? 'checks' : 'requests';
  const expected = (now[total] * (before[key] + 0.5)) / (before[total] + 1);
  // A virtual user that waits sends nothing, so a long lock may hold up very few requests.
  const few = key === 'stalled' ? 0 : FAILED_FEW;
  return now[key] > Math.max(few, Math.min(expected + 3 * Math.sqrt(expected), (expected + now[total]) / 2));
}

function failuresText(phases: readonly Phase[], rollout: Rollout): string | undefined {
  const { requests, failed, checks, failedChecks } = countsOf(phases);
  if (hasMore('failed', phases, rollout)) return `${shareText(failed, requests)} of the requests failed`;
  return hasMore('failedChecks', phases, rollout)
    ? `${shareText(failedChecks, checks)} of the checks failed`
    : undefined;
}

function waitsText(phases: readonly Phase[], rollout: Rollout): string | undefined {
  const { stalled, longestMs } = countsOf(phases);
  const usualMs = countsOf(phasesOf(rollout, 'before')).longestMs;
  if (longestMs < Math.max(BLOCKED_MS_MIN, 2 * usualMs) || !hasMore('stalled', phases, rollout)) return undefined;
  return `${counted(stalled, 'request')} waited up to ${formatDuration(longestMs)}`;
}

/** Returns ` (002_rename.sql)`, or nothing. */
export function filesText({ migrations = [] }: Pick<Rollout, 'migrations'>): string {
  const more = migrations.length > NAMED_MAX ? [`${migrations.length - NAMED_MAX} more`] : [];
  return migrations.length === 0 ? '' : ` (${listText([...migrations.slice(0, NAMED_MAX), ...more])})`;
}

function ofJobs(rollout: Rollout): Harm | undefined {
  const jobs = phasesOf(rollout, 'migration');
  const subject = (some: readonly Phase[]) =>
    `the migration ${some.map(({ member }) => `\`${member}\``).join(' or ')}${filesText(rollout)}`;
  const later = failuresText(phasesOf(rollout, 'migrated'), rollout);
  const failing = jobs.find((job) => failuresText([job], rollout));
  const blocking = jobs.find((job) => waitsText([job], rollout));
  // Requests that wait for a lock may time out, and then the lock is the cause.
  if (blocking !== undefined && later === undefined) {
    const failures = failuresText([blocking], rollout);
    const seen = `${waitsText([blocking], rollout)} while it ran${failures ? `, and ${failures}` : ''}`;
    const text = `${subject([blocking])} blocks the old version: ${seen}`;
    return { result: 'fail', text, ...(failures === undefined && { waitedIn: [blocking] }) };
  }
  const both = failuresText(phasesOf(rollout, 'migration', 'migrated'), rollout);
  const seen = later ? `${later} after it ran` : failing ? `${failuresText([failing], rollout)} while it ran` : both;
  if (seen === undefined) return undefined;
  return { result: 'fail', text: `${subject(failing ? [failing] : jobs)} breaks the old version: ${seen}` };
}

/** A service may migrate when it starts. Its first new replica then changes the schema under the old ones. */
export function migratesAtStart(rollout: Rollout): boolean {
  return phasesOf(rollout, 'migration').length === 0 && filesText(rollout) !== '';
}

function ofStarts(rollout: Rollout): Harm | undefined {
  if (rollout.from === undefined || ofJobs(rollout) !== undefined) return undefined;
  const migrates = migratesAtStart(rollout);
  const subject = ({ member }: Phase) => `the migration at the start of ${member}${filesText(rollout)}`;
  // Replacing the only replica leaves a gap from which callers need time to recover, so that phase counts only with a migration.
  const mixed = phasesOf(rollout, 'mixed').filter(({ isOnlyReplica }) => migrates || !isOnlyReplica);
  const failing = mixed.find((phase) => failuresText([phase], rollout));
  if (failing !== undefined) {
    const seen = `${failuresText([failing], rollout)} while both ran`;
    if (failuresText(phasesOf(rollout, 'after'), rollout) !== undefined)
      return { result: 'fail', text: `requests fail since ${failing.member} runs the new version: ${seen}` };
    const what = migrates ? `${subject(failing)} breaks` : `the new version of ${failing.member} does not work beside`;
    return { result: 'fail', text: `${what} the old version: ${seen}` };
  }
  const [first] = phasesOf(rollout, 'start');
  const waits = migrates && first !== undefined && !first.isOnlyReplica && waitsText([first], rollout);
  if (!waits) return undefined;
  return { result: 'fail', text: `${subject(first)} blocks the old version: ${waits}`, waitedIn: [first] };
}

function ofReplacements(rollout: Rollout): Harm[] {
  // After a migration that breaks the old version, requests fail until the last replica is replaced.
  const harm = ofJobs(rollout) ?? ofStarts(rollout);
  if (harm !== undefined && harm.waitedIn?.[0]?.kind !== 'migration') return [];
  const verb = rollout.from === undefined ? 'restarted' : 'replaced';
  const groups = Map.groupBy(phasesOf(rollout, 'stop', 'start'), (phase) => phase.isOnlyReplica === true);
  return [...groups].flatMap(([isOnlyReplica, phases]) => {
    const { failed } = countsOf(phases);
    const seen = failed > 0 ? `${counted(failed, 'request')} failed` : waitsText(phases, rollout);
    if (seen === undefined) return [];
    const hit = phases.filter(({ clients }) => clients?.[failed > 0 ? 'failed' : 'stalled']);
    const names = [...new Set(hit.map(({ member }) => member!))];
    const why = isOnlyReplica ? ': with one replica, that gap cannot be avoided' : '';
    const text = `${seen} while ${listText(names)} ${names.length === 1 ? 'was' : 'were'} ${verb}${why}`;
    return { result: 'remark' as const, text };
  });
}

/** One dropped request is harm, unless the service also drops requests outside the rollout. Other failures may be its usual ones. */
function ofSupervised(rollout: Rollout, { way, service, flaws, isDependency }: Supervised): Harm[] {
  const phases = phasesOf(rollout, 'stop', 'mixed', 'gap');
  const lostIn = (some: readonly Phase[]) => Math.max(countsOf(some).failed, countsOf(some).dropped);
  const lost = lostIn(phases);
  const seen = lost > 0 ? `${counted(lost, 'request')} failed` : waitsText(phases, rollout);
  if (seen === undefined) return [];
  const text = `${seen} while the pods of ${service} were ${way === 'evict' ? 'evicted' : 'rolled out'}`;
  if (phases[0]!.isOnlyReplica)
    return [{ result: 'remark', text: `${text}: with one replica, that gap cannot be avoided` }];
  const dropsAnyway = countsOf(phasesOf(rollout, 'before')).dropped > 0;
  const isDropping = dropsAnyway ? hasMore('dropped', phases, rollout) : countsOf(phases).dropped > 0;
  if (isDependency || !(isDropping || hasMore('failed', phases, rollout))) return [{ result: 'remark', text }];
  const hit = (['gap', 'stop'] as const).filter((kind) => lostIn(phasesOf(rollout, kind)) > 0);
  const known = [...hit, 'start' as const].flatMap((kind) => flaws[kind] ?? []);
  if (known.length > 0) return [{ result: 'fail', text, cause: known.join('; ') }];
  const guesses = {
    gap: `${service} had no ready pod for a time`,
    stop: `${service} has a preStop hook, but it may be too short, or ${service} may exit with requests in flight`,
  };
  return [{ result: 'fail', text, cause: hit[0] && guesses[hit[0]], waitedIn: phases }];
}
