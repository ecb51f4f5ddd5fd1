/** Checks what a ready-made workload (`loadtests/workloads/`) and `load.idle` need of a scenario and its manifest. */
import type { SystemManifest } from '../../../api/system.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { WAYS, WORKLOADS, type Workload, workloadNamed } from '../../../loadtests/workloads/list.ts';
import { formatDuration } from '../../model/duration.ts';
import type { Problem } from '../../model/problems.ts';
import type { LoadPlan } from '../../model/scenario.ts';
import { entriesAtBridge } from '../../programs/bridge_api.ts';
import { claimsOf } from '../manifest/claims.ts';
import type { CheckInput } from './check_input.ts';

/** The script of all workloads, under Gameday's own `loadtests/`. */
export const WORKLOAD_SCRIPT = 'workloads/main.ts';

/** Returns the manifest with the checkers of the load's workload, if it has one. */
export function withWorkloadCheckers(manifest: SystemManifest, name: string | undefined): SystemManifest {
  const workload = workloadNamed(name);
  if (workload === undefined || manifest.connect === undefined) return manifest;
  return { ...manifest, checkers: { ...manifest.checkers, model: workload.model, readAll: entriesAtBridge } };
}

/** Only a script can count these metrics, because it knows what it wrote last. */
const COUNTED_BY_SCRIPTS = ['k6_stale_reads_total', 'k6_duplicate_writes_total'];

/**
 * Returns why a rule that needs these metrics can never be decided under the load's workload, or undefined when it may
 * be.
 */
export function neverCounted(metrics: readonly string[], { workload }: LoadPlan): string | undefined {
  const metric = workload && metrics.find((each) => COUNTED_BY_SCRIPTS.includes(each));
  return metric && `it needs ${metric}, but the workload ${workload} leaves that to the checkers`;
}

/** The assumed limit of the bridge, which has one thread, in operations per second. */
const BRIDGE_PER_SECOND_MAX = 5000;
const VALUE_BYTES_MAX = 1_000_000;

/** Returns the most operations that a closed loop may make, or undefined for any other load. */
export function loopOperationsMax({ clients, ratePerSecond, durationMs }: LoadPlan): number | undefined {
  if (clients === undefined) return undefined;
  return Math.ceil(((ratePerSecond || BRIDGE_PER_SECOND_MAX) * durationMs) / 1000);
}

/** The models whose every call is about one key, log or queue. */
const SINGLE_KEY_MODELS = ['register', 'set', 'log', 'queue'];

export function* workloadProblems(input: CheckInput): Iterable<Problem> {
  const { scenario, manifest, at } = input;
  const { workload: name } = scenario.load;
  if (name === undefined) return;
  if (manifest.connect === undefined)
    yield at.problem(
      ['load', 'workload'],
      `a workload needs \`connect\` in the manifest, and ${manifest.name} has none: add it, or name a k6 script with \`script\``,
    );
  const workload = workloadNamed(name);
  if (workload === undefined) {
    const names = WORKLOADS.map((each) => each.name);
    const expected = `expected one of ${names.join(', ')}${suggestion(name, names)}`;
    yield at.problem(['load', 'workload'], `unknown workload "${name}": ${expected}`);
    return;
  }
  if (manifest.shardOf !== undefined && !manifest.routes && !SINGLE_KEY_MODELS.includes(workload.model))
    yield at.problem(
      ['load', 'workload'],
      `the transactions of the workload ${name} span shards, so Gameday cannot choose a node for them: use a driver that routes, and set \`routes: true\` in the manifest`,
    );
  yield* claimProblems(workload, input);
  yield* sizeProblems(workload, input);
  yield* mixProblems(workload, input);
  yield* figureProblems(workload, input);
  yield* readerProblems(workload, input);
  yield* idleProblems(input);
  if (scenario.load.clients !== undefined && scenario.objectives.availability !== undefined)
    yield at.problem(
      ['objectives', 'availability'],
      'the clients of a closed loop send little during an outage, so `availability` looks better than it is: leave `concurrency` out to judge it',
      'warning',
    );
}

function* claimProblems({ name, claims = [] }: Workload, { scenario, manifest, at }: CheckInput): Iterable<Problem> {
  for (const claim of claims.filter((each) => claimsOf(manifest, scenario.parameters ?? {})[each] === undefined))
    yield at.problem(
      ['load', 'workload'],
      `the workload ${name} is judged by what the system promises: add \`claims.${claim}\` to the manifest of ${manifest.name}`,
    );
}

function* sizeProblems(workload: Workload, { scenario, at }: CheckInput): Iterable<Problem> {
  const { keys, valueBytes } = scenario.load;
  const refusal = (field: string, what: string) =>
    at.problemOfName(['load', field], `the workload ${workload.name} chooses ${what} itself: leave \`${field}\` out`);
  if (keys !== undefined && workload.keys === undefined) yield refusal('keys', 'its keys');
  const [least, most] = workload.keysRange ?? [];
  if (keys !== undefined && least !== undefined && (keys < least || keys > most!))
    yield at.problem(['load', 'keys'], `\`keys\` is ${keys}: the workload ${workload.name} takes ${least} to ${most}`);
  if (valueBytes === undefined) return;
  if (!workload.hasValueSize) yield refusal('value_size', 'the size of its values');
  else if (valueBytes < 1 || valueBytes > VALUE_BYTES_MAX)
    yield at.problem(['load', 'value_size'], `a value has ${valueBytes} bytes: expected 1B to 1MB`);
}

/**
 * Checks `mix`. The names of a connection's further reads and writes are known only once it is open, so they are
 * checked at the start of a run.
 */
function* mixProblems(workload: Workload, { scenario, at }: CheckInput): Iterable<Problem> {
  const { mix, readShare } = scenario.load;
  if (mix === undefined) return;
  if (readShare !== undefined)
    yield at.problemOfName(['load', 'read_share'], '`mix` already sets the share of reads: leave `read_share` out');
  if (!Object.values(mix).some((weight) => weight > 0))
    yield at.problemOfName(['load', 'mix'], '`mix` has no weight above 0, so the load would do nothing');
  const names = Object.keys(workload.kinds);
  const mayWrite = ([name, weight]: [string, number]) => weight > 0 && (name === 'write' || !names.includes(name));
  if (names.includes('delete') && mix.delete && !Object.entries(mix).some(mayWrite))
    yield at.problemOfName(
      ['load', 'mix', 'delete'],
      'soon nothing would be left to delete: give `write` a weight too',
    );
  if (Object.values(workload.kinds).some(({ method }) => Object.hasOwn(WAYS, method))) return;
  for (const name of Object.keys(mix).filter((each) => !names.includes(each)))
    yield at.problemOfName(
      ['load', 'mix', name],
      `the workload ${workload.name} has no "${name}": expected ${names.join(' or ')}${suggestion(name, names)}`,
    );
}

/** Refuses `readers` if the load would have none. */
function* readerProblems({ name, readerKind, kinds }: Workload, { scenario, at }: CheckInput): Iterable<Problem> {
  const { readersPerSecond, history, mix, readShare } = scenario.load;
  if (!readersPerSecond) return;
  const refusal = (why: string) => at.problemOfName(['load', 'readers'], `${why}: leave \`readers\` out`);
  const mayRead = ([kind, weight]: [string, number]) =>
    weight > 0 && (kind === readerKind || !Object.hasOwn(kinds, kind));
  if (readerKind === undefined) yield refusal(`the workload ${name} has no clients that only read`);
  else if (!history) yield refusal('with `history: false` nothing judges what readers see');
  else if (mix === undefined ? readShare === 0 : !Object.entries(mix).some(mayRead))
    yield refusal(`readers use \`${readerKind}\`, which this load omits`);
}

/** Refuses `read_share` and read objectives if the load makes no reads. */
function* figureProblems(workload: Workload, { scenario, at }: CheckInput): Iterable<Problem> {
  const { mix, readShare } = scenario.load;
  const hasReads = Object.values(workload.kinds).some(({ isRead }) => isRead);
  // A name that the workload does not know may be one of the connection's further reads.
  const mayRead = ([name, weight]: [string, number]) =>
    weight > 0 && (workload.kinds[name]?.isRead ?? !Object.hasOwn(workload.kinds, name));
  if (hasReads && (mix === undefined || Object.entries(mix).some(mayRead))) return;
  const noReads = `${hasReads ? 'this `mix`' : `the workload ${workload.name}`} makes no reads during the load`;
  if (readShare !== undefined && mix === undefined)
    yield at.problemOfName(['load', 'read_share'], `${noReads}: leave \`read_share\` out`);
  for (const objective of Object.keys(scenario.objectives).filter((each) => /^read_p\d+$/.test(each)))
    yield at.problemOfName(['objectives', objective], `${noReads}: leave "${objective}" out`);
}

/** Checks `load.idle`: that the times lie in the load, and that nothing is judged which they would spoil. */
function* idleProblems({ scenario, source, at }: CheckInput): Iterable<Problem> {
  const { idle = [], clients, durationMs } = scenario.load;
  if (idle.length === 0) return;
  const refusal = (message: string) => at.problemOfName(['load', 'idle'], message);
  if (!scenario.ignores?.includes('objective'))
    yield refusal('objectives and alerts on rates cannot be judged while the clients are idle: add `judge: safety`');
  if (clients === undefined)
    yield refusal('only the clients of a closed loop can be idle: give the load `concurrency` and `duration`');
  else if (source.load.segment !== undefined)
    yield refusal('a load with `idle` has one k6 process: leave `segment` out');
  if (clients === undefined) return;
  let lastEndMs = 0;
  for (const [index, { atMs, forMs }] of idle.entries()) {
    const problem = (field: string, message: string) => at.problem(['load', 'idle', index, field], message);
    if (forMs === 0) yield problem('for', 'the idle time is 0s: expected more than 0s');
    else if (atMs < lastEndMs)
      yield problem('at', `the idle time before this one lasts until ${formatDuration(lastEndMs)}: begin later`);
    else if (atMs + forMs > durationMs)
      yield problem('for', `this idle time ends after the load, which lasts ${formatDuration(durationMs)}: shorten it`);
    lastEndMs = atMs + forMs;
  }
  if (idle.reduce((sum, { forMs }) => sum + forMs, 0) === durationMs)
    yield refusal('the clients would be idle for the whole load: shorten `idle`');
}
