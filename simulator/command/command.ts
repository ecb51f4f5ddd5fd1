/** `simulate`: runs seeds of a system in virtual time; a failing one is shrunk and shown with the command that repeats it. */

import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { suggestion } from '../../basics/suggestion.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';
import {
  type Context,
  EXIT,
  type ExitCode,
  GamedayError,
  interruptedBy,
  note,
  print,
  printJson,
  withProgramNames,
} from '../../orchestrator/index.ts';
import { unreachedBranches } from '../coverage.ts';
import { describePlan, milliseconds } from '../describe.ts';
import { EMPTY_TALLY, type Found, runFleet, type Tally } from '../fleet.ts';
import { type Reduction, reduce } from '../reduction.ts';
import { formatRepetition } from '../repetition.ts';
import { type Shrunk, shrink } from '../shrink.ts';
import { type SimulatedSystem, simulatedSystem, simulatedSystemNames } from '../systems.ts';
import type { Outcome, Plan } from '../types.ts';
import { searchExhaustively } from './exhaustive.ts';
import { SimulationProgress } from './progress.ts';
import type { SimulateFlags } from './settings.ts';
import { describeUnreached } from './unreached.ts';

/** The maximum number of runs for shrinking one failure. */
const SHRINK_RUNS_MAX = 400;
/** The number of events shown from the end of a failing run. */
const TRACE_LINES = 40;

export async function simulateCommand(context: Context, system: string, flags: SimulateFlags): Promise<ExitCode> {
  if (!simulatedSystemNames.includes(system)) {
    const expected = `${simulatedSystemNames.join(', ')}${suggestion(system, simulatedSystemNames)}`;
    throw new GamedayError('SYSTEM_UNKNOWN', `unknown system "${system}": expected ${expected}`);
  }
  const simulation = new Simulation(context, simulatedSystem(system), flags);
  if (flags.exhaustive !== undefined) return searchExhaustively(context, simulatedSystem(system), flags);
  return flags.seed === undefined ? simulation.many() : simulation.one(flags.seed);
}

/** A failing seed, as it is reported. */
interface ShrunkFailure {
  readonly found: Found;
  readonly shrunk: Shrunk<Plan> | null;
}

class Simulation {
  readonly #context: Context;
  readonly #system: SimulatedSystem;
  readonly #flags: SimulateFlags;
  readonly #bug: string | null;
  readonly #reduction: Reduction;

  constructor(context: Context, system: SimulatedSystem, flags: SimulateFlags) {
    this.#context = context;
    this.#system = system;
    this.#flags = flags;
    this.#bug = flags.bug ?? null;
    const { onlyFaults: faults, onlyOperations: operations, calm, nodes, healAt: healAtUs } = flags;
    const wanted = { faults, operations, calm, nodes, healAtUs };
    this.#reduction = Object.fromEntries(Object.entries(wanted).filter(([, value]) => value !== undefined));
    this.#validate();
  }

  #validate(): void {
    const { seed, trace } = this.#flags;
    const names = this.#system.bugs.map(({ name }) => name);
    if (this.#bug !== null && !names.includes(this.#bug))
      throw new GamedayError(
        'USAGE',
        `unknown bug "${this.#bug}": expected ${names.join(', ')}${suggestion(this.#bug, names)}`,
      );
    if (seed !== undefined) return;
    if (Object.keys(this.#reduction).length > 0)
      throw new GamedayError('USAGE', '--only-faults, --only-operations, --calm, --nodes and --heal-at need --seed');
    if (trace) throw new GamedayError('USAGE', '--trace needs --seed');
  }

  /** Runs one seed, with its full or reduced plan. */
  async one(seed: number): Promise<ExitCode> {
    const { trace, json } = this.#flags;
    const plan = this.#plan(seed);
    this.#checkPositions(plan);
    const startedAt = performance.now();
    const onTrace = trace ? { onTrace: (line: string) => (json ? note : print)(this.#context, line) } : {};
    const outcome = await this.#run(reduce(plan, this.#reduction), onTrace);
    const { failure, traceHash, messages, events, endUs, stats } = outcome;
    const failures = failure === null ? [] : [{ seed, failure, traceHash }];
    const tally = { seeds: 1, messages, events, simulatedUs: endUs, stats, failures };
    return this.#conclude(tally, performance.now() - startedAt, outcome);
  }

  /** Refuses positions outside the plan, which would otherwise give an empty run. */
  #checkPositions(plan: Plan): void {
    const { faults = [], operations = [] } = this.#reduction;
    for (const [name, positions, list] of [
      ['--only-faults', faults, plan.faults],
      ['--only-operations', operations, plan.operations],
    ] as const) {
      const last = positions.at(-1) ?? 0;
      if (last > 0 && last >= list.length)
        throw new GamedayError(
          'USAGE',
          `${name} ${last}: the plan of seed ${plan.seed} has positions 0 to ${list.length - 1}`,
        );
    }
  }

  async many(): Promise<ExitCode> {
    const { seeds, from, duration, workers, keepGoing, coverage } = this.#flags;
    const progress = new SimulationProgress(this.#context.terminal, duration === undefined ? seeds : null);
    const startedAt = performance.now();
    const { signal } = this.#context.signals;
    const until = duration === undefined ? signal : withTimeLimit(signal, duration);
    let tally = EMPTY_TALLY;
    try {
      tally = await runFleet({
        system: this.#system.name,
        bug: this.#bug,
        from,
        keepGoing,
        coverage,
        count: duration === undefined ? seeds : Infinity,
        workers: workers ?? availableParallelism(),
        signal: until,
        onProgress: (now) => progress.show(now, performance.now() - startedAt),
      });
    } finally {
      progress.end();
    }
    return this.#conclude(tally, performance.now() - startedAt, null);
  }

  /** @param outcome the outcome of a single seed; null for many */
  async #conclude(tally: Tally, elapsedMs: number, outcome: Outcome | null): Promise<ExitCode> {
    const interruption = interruptedBy(this.#context.signals.signal);
    const findings: ShrunkFailure[] = [];
    for (const found of tally.failures) findings.push({ found, shrunk: await this.#shrink(found) });
    const concluded = findings.length > 0 ? EXIT.fail : tally.seeds === 0 ? EXIT.inconclusive : EXIT.pass;
    const exitCode = interruption ? EXIT[interruption] : concluded;
    const unreached = tally.reached && unreachedBranches(this.#system.name, tally.reached);
    if (this.#flags.json) {
      printJson(this.#context, { exitCode, ...this.#document(tally, elapsedMs, findings, outcome), unreached });
      return exitCode;
    }
    for (const finding of findings) await this.#show(finding);
    if (unreached !== undefined) print(this.#context, describeUnreached(unreached));
    print(this.#context, this.#summary(tally, elapsedMs, outcome));
    return exitCode;
  }

  #plan(seed: number): Plan {
    return this.#system.plan(seed);
  }

  async #run(plan: Plan, options: { traceLines?: number; onTrace?: (line: string) => void } = {}): Promise<Outcome> {
    // Signals are handled only between two runs.
    await setImmediate();
    return this.#system.run(plan, { bug: this.#bug, ...options });
  }

  /** Returns null with `--no-shrink`, for a plan that is already reduced, and after an interruption. */
  async #shrink({ seed }: Found): Promise<Shrunk<Plan> | null> {
    if (!this.#flags.shrink || Object.keys(this.#reduction).length > 0) return null;
    const { signal } = this.#context.signals;
    if (signal.aborted) return null;
    const progress = new SimulationProgress(this.#context.terminal, null);
    const shrunk = await shrink(this.#plan(seed), (plan) => this.#run(plan), {
      runsMax: SHRINK_RUNS_MAX,
      isCancelled: () => signal.aborted,
      onProgress: (step) => progress.shrinking(step),
    });
    progress.end();
    return shrunk;
  }

  #repetition(seed: number, reduction: Reduction): string {
    const command = formatRepetition({ system: this.#system.name, seed, bug: this.#bug, reduction });
    return withProgramNames(this.#context, command);
  }

  async #show({ found, shrunk }: ShrunkFailure): Promise<void> {
    const { outColors: colors } = this.#context.terminal;
    const { seed } = found;
    const reduction = shrunk?.reduction ?? this.#reduction;
    const plan = reduce(this.#plan(seed), reduction);
    const failure = shrunk?.outcome.failure ?? found.failure;
    const { trace, traceHash } = await this.#run(plan, { traceLines: TRACE_LINES });
    const lines = [
      colors.red(`seed ${seed} breaks ${failure.invariant} (${failure.kind}) at ${milliseconds(failure.atUs)}`),
      `  ${failure.message}`,
      '',
      colors.bold('the plan'),
      ...describePlan(plan, this.#system.describer).map((line) => `  ${line}`),
      '',
      colors.bold(`the last ${trace.length} events`),
      ...trace.map((line) => `  ${line}`),
      '',
      ...(shrunk === null ? [] : [this.#shrinkage(seed, shrunk)]),
      `trace   ${traceHash}`,
      `repeat  ${this.#repetition(seed, reduction)}`,
      ...(shrunk === null ? [] : [`full    ${this.#repetition(seed, {})} --no-shrink`]),
      '',
    ];
    print(this.#context, lines.join('\n'));
  }

  #shrinkage(seed: number, { plan, runs }: Shrunk<Plan>): string {
    const whole = this.#plan(seed);
    const faults = `${whole.faults.length} faults to ${plan.faults.length}`;
    return `shrunk  ${faults}, ${whole.operations.length} operations to ${plan.operations.length}, in ${runs} runs`;
  }

  #summary(tally: Tally, elapsedMs: number, outcome: Outcome | null): string {
    const { outColors: colors } = this.#context.terminal;
    const { seeds, failures, messages, simulatedUs } = tally;
    const { seedsPerSecond, messagesPerSecond } = rates(tally, elapsedMs);
    const interruption = interruptedBy(this.#context.signals.signal);
    if (seeds === 0 && interruption === undefined) return colors.yellow('no seed finished: use a longer --duration');
    const verdict =
      failures.length > 0
        ? colors.red(`${failures.length} of ${seeds} seeds failed`)
        : colors.green(outcome === null ? `${seeds} seeds passed` : `seed ${this.#flags.seed} passed`);
    const work = `${messages} messages, ${Math.round(simulatedUs / 1e6)} s of simulated time in ${(elapsedMs / 1000).toFixed(1)} s`;
    const rate =
      outcome === null
        ? `, ${seedsPerSecond} seeds/s, ${messagesPerSecond} messages/s`
        : `, trace ${outcome.traceHash}`;
    return `${verdict}: ${work}${rate}${interruption ? colors.yellow(`; interrupted by ${interruption}`) : ''}`;
  }

  #document(tally: Tally, elapsedMs: number, findings: readonly ShrunkFailure[], outcome: Outcome | null) {
    const { seeds, messages, events, simulatedUs, stats } = tally;
    const { from, seed } = this.#flags;
    return {
      system: this.#system.name,
      bug: this.#bug,
      from: seed ?? from,
      seeds,
      messages,
      events,
      stats,
      simulatedSeconds: simulatedUs / 1e6,
      seconds: elapsedMs / 1000,
      ...rates(tally, elapsedMs),
      interrupted: interruptedBy(this.#context.signals.signal) ?? null,
      traceHash: outcome?.traceHash ?? null,
      failures: findings.map(({ found, shrunk }) => ({
        ...found,
        repeat: this.#repetition(found.seed, this.#reduction),
        shrunk: shrunk && {
          repeat: this.#repetition(found.seed, shrunk.reduction),
          faults: shrunk.plan.faults.length,
          operations: shrunk.plan.operations.length,
          runs: shrunk.runs,
          failure: shrunk.outcome.failure,
          traceHash: shrunk.outcome.traceHash,
        },
      })),
    };
  }
}

function rates({ seeds, messages }: Tally, elapsedMs: number) {
  const seconds = Math.max(elapsedMs, 1) / 1000;
  return { seedsPerSecond: Math.round(seeds / seconds), messagesPerSecond: Math.round(messages / seconds) };
}
