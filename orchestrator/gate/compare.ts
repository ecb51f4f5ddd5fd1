/** Compares two versions of one system. */

import { join, relative } from 'node:path';
import { counted } from '../../basics/counted.ts';
import { writeHomeLibrary } from '../files/home_library.ts';
import { tidyAway } from '../files/housekeeping.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { traceShare } from '../load/trace_share.ts';
import { whyNot } from '../model/capabilities.ts';
import { errorRecord, errorText, GamedayError, hasCode, interruptedBy } from '../model/error.ts';
import { describeNodes } from '../model/hosting.ts';
import type { RunRecord } from '../model/record.ts';
import { conduct, type RunPlan } from '../run/index.ts';
import type { Comparison, GateContext } from './context.ts';
import { inOwnNetwork } from './handover.ts';
import { MoreErrors } from './measure/answers.ts';
import { isComparable } from './measure/calibration.ts';
import { onlyPauses } from './measure/load_result.ts';
import { controlFigures } from './measure/machine.ts';
import { fixed } from './measure/shapes.ts';
import { TrialRunner } from './measure/trial_runner.ts';
import type { Side, SystemResult, Trial, Trials } from './record.ts';
import { outcomeOf, withDoubts } from './regression/findings.ts';
import { decideOutcome } from './regression/outcome.ts';
import { judgeRoutes } from './regression/routes.ts';
import { firingMeasures } from './regression/rule.ts';
import { measureRounds, type SequenceOptions } from './regression/sequence.ts';
import { compareFigures, mergeRounds } from './regression/statistics.ts';
import { pairText, withCause } from './report/sentences.ts';
import { droppedFaults, scenarioOfSide } from './scenarios.ts';
import { readTrial } from './stored.ts';
import { contains } from './versions/difference.ts';

export function describeWorkload({ scenario }: Pick<LoadedScenario, 'scenario'>): string {
  const { script, workload, readShare } = scenario.load;
  return `${workload === undefined ? script : `the workload ${workload}`}${readShare === undefined ? '' : ` with ${Math.round(100 * readShare)}% reads`} on ${describeNodes(scenario)}`;
}

export function unmeasured(system: string, why: 'skipped' | 'error', text: string): SystemResult {
  const result = why === 'skipped' ? 'not judged' : 'inconclusive';
  return { system, ...outcomeOf([{ kind: 'run', result, text }]), rounds: [], figures: [] };
}

/** Returns the pairs that were complete at an interruption. They decide nothing, since the user chose when to stop. */
export function interrupted(system: string, signal: AbortSignal, rounds: readonly Trials[] = []): SystemResult {
  const count = rounds.flatMap(({ head }) => head).length;
  const text = `interrupted by ${interruptedBy(signal)} after ${counted(count, rounds[0]?.isPaired === false ? 'trial' : 'pair')}`;
  const figures = compareFigures(mergeRounds(rounds));
  return {
    system,
    ...outcomeOf([{ kind: 'run', result: 'inconclusive', excuse: 'cut short', text }]),
    rounds,
    figures,
  };
}

export async function compare(comparison: Comparison, context: GateContext): Promise<SystemResult> {
  const { loaded, built } = comparison;
  const { system } = loaded.scenario;
  if (!built.head.names().includes(system)) return unmeasured(system, 'error', 'the head does not have it');
  if (built.base?.names().includes(system) === false) return unmeasured(system, 'skipped', 'the base does not have it');
  const plans = await planSides(comparison, context).catch((error: unknown) =>
    resultOfError(system, error, context.signal),
  );
  if (!(plans instanceof Map)) return plans;
  return inOwnNetwork([...plans.values()], comparison, context, () => measureSides(plans, comparison, context));
}

function resultOfError(system: string, error: unknown, signal: AbortSignal, soFar?: readonly Trials[]): SystemResult {
  if (signal.aborted) return interrupted(system, signal, soFar);
  if (hasCode(error, 'USAGE', 'GATE_FAILED', 'COMPOSE', 'BRIDGE_FAILED'))
    return unmeasured(system, 'error', error.message);
  throw error;
}

async function measureSides(
  plans: ReadonlyMap<Side, RunPlan>,
  comparison: Comparison,
  context: GateContext,
): Promise<SystemResult> {
  const { loaded, stored } = comparison;
  const { pairs } = context.options;
  const { system } = loaded.scenario;
  const soFar: Trials[] = [];
  const onPair = (trials: Trials, isRepeat: boolean) => {
    soFar[Number(isRepeat)] = trials;
    context.say(system, `${isRepeat ? 'repeat, ' : ''}${pairText(trials)}`);
  };
  const runner = new TrialRunner(loaded, plans, context);
  const withDetails = (result: SystemResult): SystemResult => {
    const { notes = [], ...details } = runner.details;
    return { ...result, ...details, notes: [...droppedFaults(loaded), ...notes, ...(result.notes ?? [])] };
  };
  try {
    const { measure, ...about } = await chooseMethod(runner, comparison, context);
    const rounds = await measureRounds({ measure, stored: stored?.trials, pairs, onPair });
    runner.finish();
    const outcome = decideOutcome(rounds, await firingMeasures({ system, rounds }, context), runner.answers.routes);
    const result = withCause(withDetails({ system, ...outcome, ...about, rounds }));
    return runner.excuse(withDoubts(result, runner.doubts));
  } catch (error) {
    if (!(error instanceof MoreErrors)) return resultOfError(system, error, context.signal, soFar);
    const routes = judgeRoutes(mergeRounds([]), [], runner.answers.routes);
    const outcome = outcomeOf([{ kind: 'script', result: 'fail', text: error.message }]);
    return runner.excuse(withDetails({ system, ...outcome, rounds: [], figures: [], routes }));
  } finally {
    await runner.close();
  }
}

async function planSides(
  { loaded, built, checkouts, values, stored }: Comparison,
  context: GateContext,
): Promise<Map<Side, RunPlan>> {
  const plans = new Map<Side, RunPlan>();
  const shellFolder = process.env.PWD ?? context.workingDirectory;
  for (const side of ['base', 'head'] as const) {
    const systems = built[side];
    if (systems === undefined) continue;
    try {
      // A Compose file may name its sources by `${PWD}`.
      if (checkouts !== undefined && contains(checkouts.worktree, context.workingDirectory))
        process.env.PWD = join(checkouts.trees[side], relative(checkouts.worktree, context.workingDirectory));
      const own = await scenarioOfSide(loaded, context.onBackend(systems), {
        ...context.options.set,
        ...values?.[side],
      });
      await context.obtainPrograms(own.manifest, own.scenario.parameters);
      const plan = await context.plan(own);
      const lack = whyNot(plan.backend, 'gate');
      if (lack !== undefined) throw new Error(lack);
      if (plan.source.driver === undefined && plan.source.visit === undefined)
        throw new Error("two copies on Kubernetes need a chart in the manifest's `kubernetes`, and no --namespace");
      if (stored !== undefined && plan.source.visit !== undefined)
        throw new Error('a stored result of this machine is no base for a cluster: pass a commit or a value as --base');
      plans.set(side, plan);
    } catch (error) {
      throw new GamedayError('GATE_FAILED', `the ${side} cannot be started: ${errorText(errorRecord(error))}`);
    } finally {
      process.env.PWD = shellFolder;
    }
  }
  return plans;
}

type Method = Pick<SystemResult, 'load' | 'workload'> & Pick<SequenceOptions, 'measure'>;

async function chooseMethod(runner: TrialRunner, comparison: Comparison, context: GateContext): Promise<Method> {
  const { loaded, checkouts, stored } = comparison;
  if (stored?.run !== undefined) {
    // The repeated runs start their own nodes, which the gate cannot inspect. So the head is started once before them.
    await runner.start(checkouts);
    await runner.stop();
    const measure = async () => [await repeatRun(stored.run, comparison, context)];
    return { workload: describeWorkload(stored.run), measure };
  }
  const workload = describeWorkload(loaded);
  if (stored !== undefined && stored.workload !== workload)
    throw new GamedayError(
      'GATE_FAILED',
      `the base ran ${stored.workload}, and this would be ${workload}: use the same --scenario`,
    );
  await runner.start(checkouts);
  const fitting = await runner.calibrate();
  const load = stored?.load ?? fitting;
  if (!isComparable(load, fitting))
    throw new GamedayError(
      'GATE_FAILED',
      'the stored gate did not time the same scenarios of the script, or it timed their think time: pass a commit as --base',
    );
  const atFullSpeed = onlyPauses(load) ? '' : `${load.operations} operations at full speed, then `;
  const seconds = fixed(load).size.durationMs / 1000;
  context.say(
    loaded.scenario.system,
    `each trial: ${atFullSpeed}${load.ratePerSecond} operations a second for ${seconds} s, alternating between the sides`,
  );
  return { workload, load, measure: (sides, hasTwin) => runner.measure(sides, hasTwin, load) };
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
