/** The one place where an experiment starts and ends. Runs, trials, the gate and the runner on Kubernetes all use it. */

import { withBlockedHosts } from '../context/blocked.ts';
import type { RunContext } from '../context/run_context.ts';
import type { ClusterOptions } from '../members/types.ts';
import { type Receiver, startSink } from '../programs/otlp/receiver.ts';
import type { ClusterDriver } from './backend.ts';
import { Experiment, type Watcher } from './experiment.ts';

type Step = () => unknown;

/** What a caller does with an experiment, and what it runs beside the members. */
export interface Procedure<Result> extends Watcher {
  /** Runs once all members are ready. */
  steps(experiment: Experiment): Promise<Result>;
  /** Whether the members are killed at the end, which is quicker and may lose their data. */
  readonly discards?: boolean;
  /** If present, it gets the error of the start or the steps. The experiment then rejects only if it cannot clean up. */
  failed?(error: unknown): Result;
  /** Returns the caller's own steps of cleaning up. They also run after a failed start. */
  cleanUp?(graceMs: number): {
    readonly beforeHeal?: readonly Step[];
    readonly afterHeal?: readonly Step[];
    /** These run while the members stop. */
    readonly withStop?: readonly Step[];
    readonly afterStop?: readonly Step[];
  };
}

/** How long child processes get to exit before they are killed. An interrupted run has seven seconds in total. */
const GRACE_MS = { normal: 8000, interrupted: 1500 };

/**
 * Starts the members, or takes over those of a killed run, and runs the steps. However they end, it heals all faults and
 * removes all that was started. The run's `cutShort` ends the load early, and its `signal` aborts the steps.
 */
export async function runExperiment<Result>(
  run: RunContext,
  driver: ClusterDriver,
  procedure: Procedure<Result>,
): Promise<Result> {
  let sink: Receiver | undefined;
  const start = async (options: ClusterOptions) => {
    if (options.redirectsExporters && procedure.receiver === undefined) sink = await startSink();
    const receiver = sink && { otlpEndpoint: `http://127.0.0.1:${sink.port}`, isUntraced: true };
    return driver.start({ ...options, ...receiver, ...procedure.clusterOptions }, run);
  };
  const experiment = new Experiment(run, { ...driver, start }, procedure);
  try {
    await experiment.start();
    return await procedure.steps(experiment);
  } catch (caught) {
    const error = withBlockedHosts(caught, run);
    if (procedure.failed === undefined) throw error;
    return procedure.failed(error);
  } finally {
    const graceMs = procedure.discards ? 0 : GRACE_MS[run.options.signal.aborted ? 'interrupted' : 'normal'];
    const { beforeHeal = [], afterHeal = [], withStop = [], afterStop = [] } = procedure.cleanUp?.(graceMs) ?? {};
    const own = experiment.cleanUp(graceMs);
    await runEveryStep([
      () => experiment.enter('stopping', 0),
      ...beforeHeal,
      ...own.heal,
      ...afterHeal,
      [...withStop, ...own.stop],
      () => driver.close?.(),
      () => sink?.close(),
      () => run.options.killedRun?.cleanUpLeftovers(run.registry.processes, graceMs),
      ...afterStop,
    ]);
  }
}

/**
 * Runs every step even if another one fails, since a full disk must not leave a process behind. The steps of an inner list run at
 * the same time. Rejects with the first error.
 */
async function runEveryStep(steps: readonly (Step | Step[])[]): Promise<void> {
  const results: PromiseSettledResult<unknown>[] = [];
  for (const each of steps) results.push(...(await Promise.allSettled([each].flat().map(async (step) => step()))));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
}
