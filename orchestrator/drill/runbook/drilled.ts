/** The runbooks of the alerts that one scenario drills. Commands run while an alert fires, queries after the verdict. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import type { RunEvent } from '../../context/events.ts';
import type { RunContext } from '../../context/run_context.ts';
import type { RuleSet } from '../../inputs/rules/rule_set.ts';
import { supports } from '../../model/capabilities.ts';
import type { RunRecord } from '../../model/record.ts';
import { RUNBOOKS, runbookFor } from '../../model/runbook_text.ts';
import { runbookVariables } from '../../model/runbook_variables.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { openRunSeries } from '../../programs/prometheus/stored.ts';
import type { RunPlan, StoredRun } from '../../run/index.ts';
import { FiringWatch, knownNodes } from './firing.ts';
import { checkQuery } from './queries.ts';
import type { RunbookResult, StepResult } from './result.ts';
import { parseSteps, type Steps } from './steps.ts';

interface Runbook extends Steps {
  readonly alert: string;
  readonly file: string;
  readonly stays: boolean;
  readonly forMs: number;
}

export class DrilledRunbooks {
  readonly #plan: RunPlan;
  readonly #runbooks: readonly Runbook[];
  #run: RunContext | undefined;
  #commands = new Map<string, StepResult[]>();

  /** Only the system's own folder of runbooks counts: Gameday's shared ones are written for its own drills. */
  constructor(plan: RunPlan, alerts: readonly string[], rules: RuleSet['alerts']) {
    const { home, manifest } = plan.loaded;
    this.#plan = plan;
    this.#runbooks = alerts.flatMap((alert) => {
      const file = join(manifest.files.runbooks ?? RUNBOOKS, `${alert}.md`);
      if (!existsSync(join(home, file))) return [];
      const steps = parseSteps(runbookFor(readFileSync(join(home, file), 'utf8'), [manifest.name]));
      const stays = rules.get(alert)?.some(({ annotations }) => annotations.stays !== undefined) ?? false;
      const forMs = Math.min(...(rules.get(alert) ?? []).map((rule) => rule.forMs));
      return { alert, file, stays, forMs, ...steps };
    });
  }

  /** Returns the plan with a source that also runs the commands. */
  plan(): RunPlan {
    return { ...this.#plan, source: { tools: this.#plan.source.tools, gather: (run) => this.#gather(run) } };
  }

  async #gather(run: RunContext): Promise<void> {
    this.#run = run;
    const withCommands = this.#runbooks.filter(({ commands }) => commands.length > 0 && this.#reachesNodes());
    const watch = new FiringWatch(run, withCommands);
    const emit = (event: RunEvent) => {
      watch.note(event);
      run.options.emit(event);
    };
    try {
      await this.#plan.source.gather({ ...run, options: { ...run.options, emit } });
    } finally {
      this.#commands = await watch.finish();
    }
  }

  /** On Kubernetes, the nodes and their Prometheus answer only inside the cluster. */
  #reachesNodes(): boolean {
    return supports(this.#plan.backend, 'runbooks');
  }

  #notSeen(text: string, hasFired: boolean): StepResult {
    if (this.#reachesNodes()) return missed(text, hasFired);
    return { text, result: 'not run', reason: `commands cannot reach the nodes on ${this.#plan.backend.name}` };
  }

  /** Returns the results by alert. Call it when the run is over. */
  async results(stored: StoredRun, signal: AbortSignal): Promise<Map<string, RunbookResult>> {
    const queries = await this.#queryResults(stored, signal);
    const results = this.#runbooks.map((runbook): [string, RunbookResult] => {
      const { alert, file } = runbook;
      const hasFired = firedCriterion(stored.record, alert) !== undefined;
      const steps = [
        ...runbook.mistakes.map(
          ({ text, reason }): StepResult => ({ text, result: 'fail', reason: `is wrong: ${reason}` }),
        ),
        ...(this.#commands.get(alert) ?? runbook.commands.map(({ text }) => this.#notSeen(text, hasFired))),
        ...(queries.get(alert) ?? runbook.queries.map(({ text }) => missed(text, false))),
        ...runbook.unmarked.map((text): StepResult => ({ text, result: 'not run', reason: 'not marked `drill`' })),
      ];
      return [alert, { file, steps }];
    });
    return new Map(results);
  }

  async #queryResults(stored: StoredRun, signal: AbortSignal): Promise<Map<string, StepResult[]>> {
    const due = this.#runbooks.filter(
      ({ alert, queries }) => queries.length > 0 && firedCriterion(stored.record, alert),
    );
    const results = new Map<string, StepResult[]>();
    if (due.length === 0) return results;
    const { tools, registry } = this.#run!;
    try {
      const series = await openRunSeries({ directory: stored.directory, tools, registry, signal });
      try {
        for (const runbook of due) results.set(runbook.alert, await this.#checkQueries(runbook, stored, series.api));
      } finally {
        await series.stop();
      }
    } catch (error) {
      const reason = `could not be queried: ${messageOf(error)}`;
      for (const { alert, queries } of due.filter((runbook) => !results.has(runbook.alert)))
        results.set(
          alert,
          queries.map(({ text }) => ({ text, result: 'inconclusive', reason })),
        );
    }
    return results;
  }

  #checkQueries({ alert, queries }: Runbook, { record, directory }: StoredRun, api: PromApi): Promise<StepResult[]> {
    const criterion = firedCriterion(record, alert)!;
    const cluster = { home: this.#plan.loaded.home, nodes: knownNodes(record, directory.path) };
    const variables = runbookVariables(cluster, criterion.firing[0]!.labels);
    return Promise.all(queries.map((query) => checkQuery(api, query, criterion, variables)));
  }
}

function firedCriterion({ verdict }: RunRecord, alert: string): CriterionResult | undefined {
  return verdict?.criteria.find((each) => each.alert === alert && each.expect === 'firing' && each.firing.length > 0);
}

function missed(text: string, hasFired: boolean): StepResult {
  if (!hasFired) return { text, result: 'not run', reason: 'the alert did not fire' };
  const reason =
    'was not run, because the alert was not seen firing while the nodes ran: make its fault or `settle` longer';
  return { text, result: 'inconclusive', reason };
}
