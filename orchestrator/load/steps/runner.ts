/**
 * Runs the short loads before the real one. Each is a k6 process that pushes nothing to Prometheus, so no rule judges it. A script
 * without Gameday's library runs its setup() in the first, and its teardown() after the real load.
 */

import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { plannedOperations } from '../../../loadtests/profiles.ts';
import { TAGGED_VARIABLE } from '../../../loadtests/step_tags.ts';
import { ABORTED_TEST } from '../../../tools/k6/interface.ts';
import { toolPaths } from '../../inputs/manifest/systems.ts';
import { loadTimeMaxMs } from '../../inputs/scenario/load_plan.ts';
import type { Step } from '../../model/capacity.ts';
import { GamedayError } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';
import type { LoadPlan, Scenario } from '../../model/scenario.ts';
import type { StepFiles } from '../../model/segment.ts';
import type { ScriptChanges } from '../../programs/k6/entry.ts';
import { type LoadInput, loadInput } from '../../programs/k6/environment.ts';
import { K6 } from '../../programs/k6/k6.ts';
import { type LoadSummary, parseLoadSummary } from '../../programs/k6/summary.ts';
import type { Totals } from '../../programs/k6/totals.ts';
import { processStat } from '../../programs/process/process_stat.ts';
import { watchBusyShare } from '../../programs/process/processors.ts';
import type { LoadContext } from '../context.ts';
import { k6Options } from '../k6_options.ts';

export interface Offer extends Pick<ScriptChanges, 'scenarios' | 'options'> {
  /** Iterations a second. */
  readonly rate: number;
  readonly seconds: number;
  /** A lower rate with which it begins. */
  readonly start?: { readonly rate: number; readonly seconds: number } | undefined;
  /** Ends the load as soon as it returns true. Without it, k6 also waits for its last answers. */
  readonly isEnough?: (readings: readonly Reading[]) => boolean;
  /** For Gameday's k6 library, which makes thresholds of them. */
  readonly objectives?: Scenario['objectives'];
  /** Where the history and the summary are kept. By default they are deleted. */
  readonly files?: StepFiles | undefined;
}

export interface Reading extends Totals {
  /** Returns the use of the processors from this reading on. */
  useSince(): Pick<Step, 'machineBusy' | 'cores'>;
}

export interface Offered {
  /** From the first iteration on, in the order of time. */
  readonly readings: readonly Reading[];
  /** The use of the processors in the later half of the load. */
  readonly use: Pick<Step, 'machineBusy' | 'cores'>;
  readonly summary: LoadSummary;
  /** Set if the script called `exec.test.abort()`. */
  readonly wasAborted: boolean;
}

/** The segment number of the first step. It is higher than that of any segment of the real load. */
const FIRST_SEGMENT = 1_000_000;
const SCRATCH = join(RUN_FILES.load, 'step');
const SCRATCH_FILES: StepFiles = {
  history: join(SCRATCH, 'history.ndjson'),
  summary: join(SCRATCH, RUN_FILES.k6Summary),
};
const POLL_MS = 250;
const STOP_GRACE_MS = 2000;

export class StepRunner {
  readonly #context: LoadContext;
  #segment = FIRST_SEGMENT;
  /** What the script's setup() has returned. */
  prepared: ScriptChanges['prepared'];

  constructor(context: LoadContext) {
    this.#context = context;
  }

  /** Throws LOAD_FAILED. */
  async offer(offer: Offer): Promise<Offered> {
    const { path } = this.#context.journal.directory;
    const files = offer.files ?? SCRATCH_FILES;
    await mkdir(join(path, SCRATCH), { recursive: true });
    try {
      const { k6, load } = await this.#start(offer, files);
      const seen = await this.#follow(k6, offer, load)
        .catch(async (error: unknown) => {
          // No real load will follow.
          if (this.prepared !== undefined) await k6.tearDown(STOP_GRACE_MS);
          throw error;
        })
        .finally(() => k6.stop(STOP_GRACE_MS));
      const wasAborted = (await k6.exited).code === ABORTED_TEST && seen !== undefined;
      if (!wasAborted) await k6.testFailure();
      const summary = parseLoadSummary(await readFile(join(path, files.summary), 'utf8').catch(() => ''));
      if (summary === null || seen === undefined)
        throw new GamedayError('LOAD_FAILED', `k6 counted nothing in a step; the end of its log:\n${k6.logTail()}`);
      return { ...seen, summary, wasAborted };
    } finally {
      await rm(join(path, SCRATCH), { recursive: true, force: true });
    }
  }

  async #start(offer: Offer, files: StepFiles) {
    const { rate, seconds, start, objectives = {}, scenarios, options: more, isEnough } = offer;
    const { journal, options, targets, tools } = this.#context;
    const { loaded, seed, signal } = options;
    const { id: runId, path } = journal.directory;
    const { scenario } = journal.record;
    const segment = this.#segment++;
    const steady = { profile: 'steady', ratePerSecond: rate, durationMs: 1000 * seconds };
    const spikes = start && [{ atMs: 0, forMs: 1000 * start.seconds, factor: start.rate / rate }];
    const load: LoadPlan = { ...scenario.load, ...steady, spikes, endsAtRecovery: undefined };
    const ofStep = { ...scenario, load, faults: [], objectives };
    const input: LoadInput = {
      ...loadInput({ runId, segment, seed, targets, scenario: ofStep, prometheusUrl: undefined }),
      isUnwatched: isEnough && true,
    };
    const variables = await loaded.manifest.prepareLoad?.({
      script: load.script,
      operations: plannedOperations(input),
      seed: seed + segment,
      directory: join(path, SCRATCH),
      tools: toolPaths(loaded.manifest, tools),
      signal,
    });
    const changes = {
      ...(scenarios && { scenarios }),
      options: load.own && more,
      prepared: this.prepared,
      isStep: true,
    };
    const environment = {
      ...variables,
      GAMEDAY_LOAD: JSON.stringify(input),
      ...(load.own && {
        K6_NO_TEARDOWN: 'true',
        [TAGGED_VARIABLE]: JSON.stringify(load.own.parts?.map(({ name }) => name) ?? []),
      }),
    };
    const k6 = await K6.start({
      ...k6Options(this.#context, load, environment, changes),
      samplesFile: undefined,
      summaryFile: join(path, files.summary),
      logFile: join(path, RUN_FILES.logs, 'k6-steps.log'),
      historyFile: join(path, files.history),
    });
    return { k6, load };
  }

  async #follow(
    k6: K6,
    { seconds, isEnough }: Offer,
    load: LoadPlan,
  ): Promise<Pick<Offered, 'readings' | 'use'> | undefined> {
    const { signal } = this.#context.options;
    const endsAt = (await k6.running(signal)) + 1000 * seconds;
    if (load.own !== undefined) this.prepared ??= await k6.setupData();
    const readings: Reading[] = [];
    for (; Date.now() < endsAt && !k6.hasExited && !isEnough?.(readings); await delay(POLL_MS, undefined, { signal })) {
      this.#context.onTick();
      const totals = await k6.totals();
      if (totals !== undefined) readings.push({ ...totals, useSince: this.#watchUse() });
    }
    const use = readings[Math.floor(readings.length / 2)]?.useSince();
    // A busy k6 may miss a request.
    const onPoll = isEnough && (() => k6.end());
    await onPoll?.();
    await k6.follow({ signal, durationMsMax: loadTimeMaxMs({ ...load, durationMs: 0 }), onPoll });
    return use && readings.length > 1 ? { readings, use } : undefined;
  }

  #watchUse(): Reading['useSince'] {
    const [busy, startedAt] = [watchBusyShare(), Date.now()];
    const watched = this.#context.registry.processes.flatMap(({ name, pid }) =>
      name === 'k6' || name === 'bridge' ? { name, pid, ticks: processStat(pid)?.ticks ?? Number.NaN } : [],
    );
    return () => {
      // A tick is 10 ms.
      const cores = watched.map(({ name, pid, ticks }) => {
        const used = (10 * ((processStat(pid)?.ticks ?? Number.NaN) - ticks)) / (Date.now() - startedAt);
        return [name, used] as const;
      });
      return { machineBusy: busy() || 0, cores: Object.fromEntries(cores.filter(([, used]) => used >= 0)) };
    };
  }
}
