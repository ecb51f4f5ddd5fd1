/** Follows a drill's run, and runs the commands of each runbook as soon as its alert fires, or is pending if the run is too short. */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { RunEvent } from '../../context/events.ts';
import { readResumeState } from '../../context/resume_state.ts';
import type { RunContext } from '../../context/run_context.ts';
import { urlOfPlace } from '../../model/groups.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import { type KnownCluster, runbookVariables } from '../../model/runbook_variables.ts';
import type { Criterion } from '../../model/scenario.ts';
import { QUERY_OFFSET_MS } from '../../model/scrape_times.ts';
import { type ActiveAlert, PromApi } from '../../programs/prometheus/api.ts';
import { runCommands } from './commands.ts';
import type { StepResult } from './result.ts';
import type { Command } from './steps.ts';

export interface WatchedAlert {
  readonly alert: string;
  readonly commands: readonly Command[];
  /** Whether the alert keeps firing after its fault, as the annotation `stays` says. */
  readonly stays: boolean;
  /** The shortest `for` of its rules. */
  readonly forMs: number;
}

const POLL_MS = 250;
const ANSWER_MS = 2000;

export class FiringWatch {
  readonly #run: RunContext;
  readonly #alerts: readonly WatchedAlert[];
  readonly #started = new Map<string, Promise<StepResult[]>>();
  #polling: Promise<void> | undefined;
  #isChecking = false;
  #isOver = false;

  constructor(run: RunContext, alerts: readonly WatchedAlert[]) {
    this.#run = run;
    this.#alerts = alerts;
  }

  /** Call it with each event of the run. */
  note(event: RunEvent): void {
    if (event.type === 'prometheus') this.#polling ??= this.#poll(event.url);
    if (event.type === 'checking' || event.type === 'checked') this.#isChecking = event.type === 'checking';
    if (event.type === 'phase' && event.phase === 'stopping') this.#isOver = true;
  }

  /** Waits for the commands that have begun. Returns the results of the alerts that were seen firing. */
  async finish(): Promise<Map<string, StepResult[]>> {
    this.#isOver = true;
    await this.#polling;
    const results = new Map<string, StepResult[]>();
    for (const [alert, steps] of this.#started) results.set(alert, await steps);
    return results;
  }

  async #poll(url: string): Promise<void> {
    const api = new PromApi(url, { timeoutMs: ANSWER_MS });
    while (!this.#isOver && this.#started.size < this.#alerts.length) {
      const due = this.#alerts.filter(({ alert }) => !this.#started.has(alert) && this.#hasCause(alert));
      // An alert that is never seen firing makes its drill inconclusive, so a failed request needs no message.
      const active = due.length === 0 ? [] : await api.alerts().catch(() => []);
      for (const watched of due) {
        const wanted = this.#staysPending(watched) ? 'pending' : 'firing';
        const firing = active.find(({ labels, state }) => labels.alertname === watched.alert && state === wanted);
        if (firing !== undefined) this.#started.set(watched.alert, this.#follow(watched, firing));
      }
      await delay(POLL_MS);
    }
    await api.close();
  }

  #criterion(alert: string): Criterion | undefined {
    const { criteria } = this.#run.options.loaded.scenario;
    return criteria.find((each) => each.alert === alert && each.expect === 'firing');
  }

  /** Whether the alert fires only in stretched time, because the run ends before its `for` has passed. */
  #staysPending({ alert, forMs }: WatchedAlert): boolean {
    const { load, settleMs } = this.#run.options.loaded.scenario;
    return this.#criterion(alert)?.stretch !== undefined && forMs > load.durationMs + settleMs;
  }

  /**
   * Whether the rules can see the alert's fault, or the load. Before that, the alert may fire because the nodes are
   * starting.
   */
  #hasCause(alert: string): boolean {
    const { faults, load } = this.#run.journal.record;
    const during = this.#criterion(alert)?.during;
    const since = during === undefined ? load?.from : faults.find(({ name }) => name === during)?.injectedAt;
    return since !== undefined && Date.now() >= since + QUERY_OFFSET_MS;
  }

  async #follow(watched: WatchedAlert, { labels }: ActiveAlert): Promise<StepResult[]> {
    const { alert, commands } = watched;
    const { journal, registry, options } = this.#run;
    const log = join(RUN_FILES.logs, `runbook-${encodeURIComponent(alert)}.log`);
    // One checker's alert can fire while others still run. `run.json` has its result only when all have ended.
    while (this.#isChecking && !this.#isOver) await delay(POLL_MS);
    const steps = await runCommands(commands, {
      variables: runbookVariables(this.#cluster(), labels),
      transcript: join(journal.directory.path, log),
      whyTooLate: () => this.#whyTooLate(watched),
      registry,
      signal: options.signal,
    }).catch((error: Error) =>
      commands.map(
        ({ text }): StepResult => ({ text, result: 'inconclusive', reason: `could not be run: ${error.message}` }),
      ),
    );
    const passed = steps.filter(({ result }) => result === 'pass').length;
    const text = `${alert}: ${passed} of ${steps.length} commands showed what the runbook says (${log})`;
    options.emit({ type: 'backend', label: 'runbook', text });
    return steps;
  }

  #whyTooLate(watched: WatchedAlert): string | undefined {
    const { alert, stays } = watched;
    if (this.#isOver) return 'the nodes were stopped before the command finished: make `settle` longer';
    if (this.#staysPending(watched))
      return 'the alert was only pending, so the output may differ once it fires: make the fault outlast its `for`';
    const during = this.#criterion(alert)?.during;
    const last = this.#run.journal.record.faults.findLast(({ name }) => name === during);
    if (stays || last?.healedAt === undefined) return undefined;
    return `the fault ${during} was healed before the command finished: make \`heal_after\` longer`;
  }

  #cluster(): KnownCluster {
    const { journal, registry, options } = this.#run;
    const { path } = journal.directory;
    const plan = readResumeState(path)?.plan;
    const { home, manifest } = options.loaded;
    const nodes = knownNodes(journal.record, path).map((node) => ({
      ...node,
      // The record has the process of the first start.
      pid: registry.processes.findLast(({ name }) => name === `node ${node.index}`)?.pid ?? node.pid,
      data: plan?.nodes[node.index]?.dataDirectory,
    }));
    const servers = plan?.backing?.map((place) => urlOfPlace(manifest, place));
    return { home, nodes, servers, run: path };
  }
}

/** Returns the nodes of a run, as far as its record knows them. */
export function knownNodes({ nodes }: RunRecord, runDirectory: string): KnownCluster['nodes'] {
  return nodes.map((node) => ({ ...node, log: node.log && join(runDirectory, node.log) }));
}
