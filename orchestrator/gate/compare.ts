/** Compares two versions of one system. */

import { counted } from '../../basics/counted.ts';
import { writeHomeLibrary } from '../files/home_library.ts';
import { tidyAway } from '../files/housekeeping.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { traceShare } from '../load/trace_share.ts';
import { GamedayError, hasCode, interruptedBy } from '../model/error.ts';
import { describeNodes } from '../model/hosting.ts';
import type { RunRecord } from '../model/record.ts';
import { conduct } from '../run/index.ts';
import type { GateContext } from './context.ts';
import { isComparable } from './measure/calibration.ts';
import { controlFigures } from './measure/machine.ts';
import { TrialRunner } from './measure/trial_runner.ts';
import type { SystemResult, Trial, Trials } from './record.ts';
import { decideOutcome, withDoubts } from './regression/outcome.ts';
import { firingFigures } from './regression/rule.ts';
import { measureRounds, type SequenceOptions } from './regression/sequence.ts';
import { compareFigures, mergeRounds } from './regression/statistics.ts';
import { pairText } from './report.ts';
import { readTrial, type StoredSystem } from './stored.ts';
import type { Checkouts } from './versions/difference.ts';

export interface Comparison {
  readonly loaded: LoadedScenario;
  readonly built: { readonly head: Systems; readonly base?: Systems };
  readonly checkouts: Checkouts;
  readonly stored?: StoredSystem;
}

export function describeWorkload({ scenario }: Pick<LoadedScenario, 'scenario'>): string {
  const { script, readShare } = scenario.load;
  return `${script}${readShare === undefined ? '' : ` with ${Math.round(100 * readShare)}% reads`} on ${describeNodes(scenario)}`;
}

export function unmeasured(system: string, result: 'skipped' | 'error', reason: string): SystemResult {
  return { system, result, reason, rounds: [], figures: [] };
}

/** Returns the pairs that were complete at an interruption. They decide nothing, since the user chose when to stop. */
export function interrupted(system: string, signal: AbortSignal, rounds: readonly Trials[] = []): SystemResult {
  const count = rounds.flatMap(({ head }) => head).length;
  const reason = `interrupted by ${interruptedBy(signal)} after ${counted(count, rounds[0]?.isPaired === false ? 'trial' : 'pair')}`;
  // Bounds need two trials.
  const figures = count < 2 ? [] : compareFigures(mergeRounds(rounds));
  return { system, result: 'inconclusive', reason, doubts: [reason], rounds, figures };
}

export async function compare(comparison: Comparison, context: GateContext): Promise<SystemResult> {
  const { loaded, built, stored } = comparison;
  const { pairs } = context.options;
  const { system } = loaded.scenario;
  if (!built.head.names().includes(system)) return unmeasured(system, 'error', 'the head does not have it');
  if (built.base?.names().includes(system) === false) return unmeasured(system, 'skipped', 'the base does not have it');
  const soFar: Trials[] = [];
  const onPair = (trials: Trials, isRepeat: boolean) => {
    soFar[Number(isRepeat)] = trials;
    context.say(system, `${isRepeat ? 'repeat, ' : ''}${pairText(trials)}`);
  };
  try {
    const { measure, doubts, ...about } = await chooseMethod(comparison, context);
    const rounds = await measureRounds({ measure, stored: stored?.trials, pairs, onPair });
    const outcome = decideOutcome(rounds, await firingFigures({ system, rounds }, context));
    return { system, ...withDoubts(outcome, doubts()), ...about, rounds };
  } catch (error) {
    if (context.signal.aborted) return interrupted(system, context.signal, soFar);
    if (hasCode(error, 'USAGE', 'GATE_FAILED')) return unmeasured(system, 'error', error.message);
    throw error;
  }
}

interface Method extends Pick<SystemResult, 'load' | 'workload'>, Pick<SequenceOptions, 'measure'> {
  /** Lists the evidence that the measurements so far have not given. */
  readonly doubts: () => readonly string[];
}

async function chooseMethod(comparison: Comparison, context: GateContext): Promise<Method> {
  const { loaded, built, checkouts, stored } = comparison;
  const runner = new TrialRunner(loaded, built, checkouts, context);
  if (stored?.run !== undefined) {
    // The repeated runs start their own nodes, which the gate cannot inspect. So the head is started once before them.
    await runner.inspect('head');
    const measure = async () => [await repeatRun(stored.run, comparison, context)];
    return { workload: describeWorkload(stored.run), measure, doubts: () => runner.doubts() };
  }
  const workload = describeWorkload(loaded);
  if (stored !== undefined && stored.workload !== workload)
    throw new GamedayError(
      'GATE_FAILED',
      `the base ran ${stored.workload}, and this would be ${workload}: give the same --scenario`,
    );
  const fitting = await runner.calibrate(stored === undefined ? 'base' : 'head');
  const load = stored?.load ?? fitting;
  if (!isComparable(load, fitting))
    throw new GamedayError(
      'GATE_FAILED',
      'the stored gate did not time the same scenarios of the script, or it timed their think time: give a commit as --base',
    );
  context.say(
    loaded.scenario.system,
    `each trial: a warm-up, ${load.operations} operations at full speed, then ${load.ratePerSecond} a second`,
  );
  return { workload, load, measure: (sides) => runner.measure(sides, load), doubts: () => runner.doubts() };
}

/** Measures the head by repeating a stored run. Prometheus and the history cost time in a run, so only another run is comparable. */
async function repeatRun(
  { scenario, seed }: RunRecord,
  { loaded, built: { head } }: Comparison,
  context: GateContext,
): Promise<Trial> {
  const control = await controlFigures();
  writeHomeLibrary(head.home);
  const onHead = { ...loaded, scenario, home: head.home, manifest: await head.manifest(scenario.system) };
  const { record, directory } = await conduct({
    root: context.root,
    directories: context.directories,
    systems: head,
    signal: context.signal,
    ...(await context.plan(onHead)),
    arguments: scenario.overlay === 'ci' ? ['--ci'] : [],
    seed,
    keep: false,
    traceShare: traceShare(scenario.load),
    emit: (event) => event.type === 'created' && context.signals.watch(event.directory),
    withoutReport: true,
  });
  context.signals.watch(context.directory.path);
  if (record.verdict?.result !== 'pass')
    throw new GamedayError(
      'GATE_FAILED',
      `the head did not pass the run ${record.id}: ${record.error?.message ?? record.verdict?.reasons[0]}`,
    );
  const trial = { ...control, ...readTrial(directory, record) };
  // Only the newest runs are kept, and trials must not push the user's own out.
  tidyAway(directory.path);
  return trial;
}
