/** Shows a run while it is under way: serves its live page, and reports its alerts as events. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import type { LiveViewEvent } from '../../model/firing.ts';
import { describeNodes } from '../../model/hosting.ts';
import { RUN_FILES } from '../../model/record.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import { judgeFiring, reportsLastingDamage } from '../../verdict/index.ts';
import { type ReportedRun, reportOptions, requestsDashboard } from '../run_options.ts';
import { formatLoad } from '../setup_facts.ts';
import { AlertWatch, ANSWER_MS } from './alert_watch.ts';
import { LivePage } from './server.ts';
import { watchedRules } from './subject.ts';
import { trafficOfLoad } from './traffic.ts';

interface LiveViewOptions {
  /** The root of Gameday's own files. */
  readonly root: string;
  /** How the user calls Gameday, such as `npx gameday`. */
  readonly program?: string;
  readonly signal: AbortSignal;
  readonly emit: (event: LiveViewEvent) => void;
}

/** The view reads `record` again each time, so it sees the run's progress. */
type CurrentRun = Pick<ReportedRun, 'record' | 'directory'>;

/** How long the end of a run waits for open pages to fetch the report. An interrupted run has seven seconds in total. */
const HANDOVER_MS = { normal: 2500, interrupted: 500 };

export class LiveView {
  readonly #options: LiveViewOptions;
  readonly #journal: CurrentRun;
  readonly #page: LivePage;
  #api: PromApi | undefined;
  #rules: ReturnType<typeof watchedRules> | undefined;
  #alerts: AlertWatch | undefined;

  constructor(options: LiveViewOptions, journal: CurrentRun) {
    const { record, directory } = journal;
    const { scenario, system } = record;
    const { dashboards, ownMetricsOf, runbooks } = reportOptions({ root: options.root, directory, record });
    this.#options = options;
    this.#journal = journal;
    this.#page = new LivePage({
      system,
      job: record.jobs?.[0],
      dashboards: scenario.load.workload ? dashboards : [...dashboards, requestsDashboard(options.root)],
      runbooks,
      home: record.home,
      title: scenario.title,
      facts: [scenario.id, describeNodes(scenario), formatLoad(scenario.load)],
      drawsOwnMetrics: ownMetricsOf !== undefined,
      scrapeIntervalMs: record.scrapeIntervalMs ?? SCRAPE_MS,
      traffic: trafficOfLoad(directory.path),
      whereIsReport: `The report is ${join(directory.path, RUN_FILES.reportHtml)}, and "${options.program ?? 'gameday'} open ${record.id}" shows it.`,
      record: () => journal.record,
      faults: () => journal.record.faults,
    });
  }

  async start(): Promise<void> {
    this.#options.emit({ type: 'live', url: await this.#page.start() });
  }

  /** Sends the current state of the run to the open pages. */
  publish(): void {
    this.#page.publish();
  }

  /** Turns the open pages into the report, and stops the server. */
  async stop(): Promise<void> {
    this.disconnect();
    const file = join(this.#journal.directory.path, RUN_FILES.reportHtml);
    const waitMs = this.#options.signal.aborted ? HANDOVER_MS.interrupted : HANDOVER_MS.normal;
    await this.#page.stop(() => readFile(file, 'utf8').catch(() => undefined), waitMs);
  }

  /** Call this when the run's Prometheus is ready. */
  connect(url: string): void {
    this.#api = new PromApi(url, { timeoutMs: ANSWER_MS });
    // The rules are read before the load, since large files keep this thread from answering scrapes.
    this.#rules = watchedRules(join(this.#journal.directory.path, RUN_FILES.prometheus, 'prometheus.yml'));
    // `watchAlerts` reports the error.
    this.#rules.catch(() => undefined);
  }

  /** Call this when the load starts. It resolves after `disconnect`. */
  async watchAlerts(): Promise<void> {
    const { emit } = this.#options;
    const watched = await this.#rules?.catch(
      (error) => void emit({ type: 'warning', message: `alerts are not shown during this run: ${messageOf(error)}` }),
    );
    const api = this.#api;
    const journal = this.#journal;
    const loadStartedAt = journal.record.load?.from;
    if (watched === undefined || api === undefined || loadStartedAt === undefined) return;
    const { rules, offsetMs, intervalMs } = watched;
    this.#alerts = new AlertWatch({
      api,
      offsetMs,
      intervalMs,
      from: loadStartedAt,
      expectation: (alert, at, labels) => judgeFiring(journal.record, rules, { alert, at, labels }),
      onStep: (step, firing) => {
        this.#page.publish();
        // An alert about lasting damage does not count as resolved when its series end.
        if (step === 'resolved' && reportsLastingDamage(firing.alert, rules)) return;
        emit({ type: 'alert', step, firing, loadStartedAt });
      },
    });
    this.#page.monitor({ api, alerts: this.#alerts });
    await this.#alerts.follow();
  }

  /** Call this before the run's Prometheus stops. */
  disconnect(): void {
    this.#alerts?.stop();
    this.#page.monitor(undefined);
    void this.#api?.close();
    this.#api = undefined;
  }
}
