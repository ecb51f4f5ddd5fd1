/** Shows a run while it is under way: serves its live page, and reports its alerts as events. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { describeNodes } from '../model/hosting.ts';
import { RUN_FILES } from '../model/record.ts';
import { SCRAPE_MS } from '../model/scrape_times.ts';
import { PromApi } from '../programs/prometheus/api.ts';
import { AlertWatch, ANSWER_MS } from '../report/live/alert_watch.ts';
import { expectationOf, timingOf } from '../report/live/expectation.ts';
import { LivePage } from '../report/live/server.ts';
import { watchedRules } from '../report/live/subject.ts';
import { trafficOfLoad } from '../report/live/traffic.ts';
import { formatLoad } from '../report/load_sentence.ts';
import type { RunEvent } from './events.ts';
import type { Journal } from './journal.ts';
import type { RunOptions } from './options.ts';
import { reportOptions } from './report_options.ts';

/** How long the end of a run waits for open pages to fetch the report. An interrupted run has seven seconds in total. */
const HANDOVER_MS = { normal: 2500, interrupted: 500 };

export class LiveView {
  readonly #options: Pick<RunOptions, 'emit' | 'signal'>;
  readonly #journal: Journal;
  readonly #page: LivePage;
  #api: PromApi | undefined;
  #rules: ReturnType<typeof watchedRules> | undefined;
  #alerts: AlertWatch | undefined;

  constructor(options: Pick<RunOptions, 'root' | 'emit' | 'signal'>, journal: Journal) {
    const { record, directory } = journal;
    const { scenario, system } = record;
    const { dashboards, ownMetricsOf, runbooks } = reportOptions({ root: options.root, directory, record });
    this.#options = options;
    this.#journal = journal;
    this.#page = new LivePage({
      system,
      dashboards,
      runbooks,
      home: record.home,
      title: scenario.title,
      facts: [scenario.id, describeNodes(scenario), formatLoad(scenario.load)],
      drawsOwnMetrics: ownMetricsOf !== undefined,
      scrapeIntervalMs: record.scrapeIntervalMs ?? SCRAPE_MS,
      traffic: trafficOfLoad(scenario.load.segmentMs ?? scenario.load.durationMs),
      record: () => journal.record,
      faults: () => journal.record.faults,
    });
  }

  async start(): Promise<void> {
    this.#options.emit({ type: 'live', url: await this.#page.start() });
  }

  /** Takes each event of the run, and passes it on. */
  readonly emit = (event: RunEvent): void => {
    this.#options.emit(event);
    if (event.type === 'prometheus') this.#connect(event.url);
    if (event.type === 'phase' && event.phase === 'loading') void this.#watchAlerts();
    if (event.type === 'phase' && event.phase === 'stopping') this.#disconnect();
    if (event.type === 'fault') this.#page.publish();
  };

  /** Turns the open pages into the report, and stops the server. */
  async stop(): Promise<void> {
    this.#disconnect();
    const file = join(this.#journal.directory.path, RUN_FILES.reportHtml);
    const waitMs = this.#options.signal.aborted ? HANDOVER_MS.interrupted : HANDOVER_MS.normal;
    await this.#page.stop(() => readFile(file, 'utf8').catch(() => undefined), waitMs);
  }

  #connect(url: string): void {
    this.#api = new PromApi(url, { timeoutMs: ANSWER_MS });
    // The rules are read before the load, since large files keep this thread from answering scrapes.
    this.#rules = watchedRules(join(this.#journal.directory.path, RUN_FILES.prometheus, 'prometheus.yml'));
    // `#watchAlerts` reports the error.
    this.#rules.catch(() => undefined);
  }

  async #watchAlerts(): Promise<void> {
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
      expectation: (alert, at, labels) =>
        expectationOf(journal.record, alert, timingOf(alert, rules, journal.record.scrapeIntervalMs), at, labels),
      onStep: (step, firing) => {
        this.#page.publish();
        // Lasting damage is not undone when the series that showed it end.
        if (step === 'resolved' && timingOf(firing.alert, rules).stays) return;
        emit({ type: 'alert', step, firing, loadStartedAt });
      },
    });
    this.#page.monitor({ api, alerts: this.#alerts });
    await this.#alerts.follow();
  }

  #disconnect(): void {
    this.#alerts?.stop();
    this.#page.monitor(undefined);
    void this.#api?.close();
    this.#api = undefined;
  }
}
