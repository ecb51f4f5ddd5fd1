/** With `run --observe`, one Grafana follows all runs of the command. */
import { join } from 'node:path';
import type { RunEvent } from '../../context/events.ts';
import type { StageInput } from '../../context/options.ts';
import { supports } from '../../model/capabilities.ts';
import type { RunRecord } from '../../model/record.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import { dashboardLink } from '../../programs/grafana/server.ts';
import type { StoredRun } from '../backend.ts';
import type { RunPlan } from '../conductor.ts';
import { servePages, showRun } from './finished_run.ts';
import { Viewer, type ViewerHost } from './viewer.ts';

export class RunObserver implements AsyncDisposable {
  readonly #host: ViewerHost;
  readonly #viewer: Viewer;
  /** Whether the runs have a Prometheus on this machine while they last. */
  readonly #isLive: boolean;
  #grafanaUrl: string | undefined;
  #record: RunRecord | undefined;

  private constructor(host: ViewerHost, viewer: Viewer, isLive: boolean) {
    this.#host = host;
    this.#viewer = viewer;
    this.#isLive = isLive;
  }

  /** Grafana is ready before the first run begins, so that its start takes no CPU time from the nodes. */
  static async start(host: ViewerHost, plans: readonly RunPlan[]): Promise<RunObserver> {
    const isLive = plans.every(({ backend }) => supports(backend, 'live'));
    const observer = new RunObserver(host, await Viewer.start(host, 'observe'), isLive);
    if (!isLive) {
      host.note('--observe: with this backend, Grafana can show a run only when it is over');
      return observer;
    }
    const systems = plans.map(({ loaded }) => loaded);
    try {
      observer.#grafanaUrl = await observer.#viewer.grafana({
        ownDashboards: systems.flatMap(({ home, manifest }) =>
          (manifest.files.dashboards ?? []).map((file) => join(home, file)),
        ),
        scrapeIntervalMs: Math.max(...systems.map(({ manifest }) => scrapeTimes(manifest.metrics).intervalMs)),
      });
      return observer;
    } catch (error) {
      await observer[Symbol.asyncDispose]();
      throw error;
    }
  }

  /**
   * Call it with each event of a run. It returns the link to the run in Grafana as soon as there is something to see.
   */
  follow(event: RunEvent): string | undefined {
    if (event.type === 'created') this.#record = event.record;
    if (event.type === 'phase' && event.phase === 'stopping') this.#viewer.showLive(undefined);
    if (event.type !== 'prometheus' || this.#grafanaUrl === undefined) return undefined;
    this.#viewer.showLive(event.url);
    const { startedAt, id } = this.#record!;
    return dashboardLink(this.#grafanaUrl, 'overview', { from: startedAt, to: 'now', runId: id });
  }

  /** Returns the run to show at the end: the first that did not pass, or else the last. Without Grafana there is none. */
  runToShow(results: readonly StoredRun[]): StoredRun | undefined {
    if (this.#isLive && this.#grafanaUrl === undefined) return undefined;
    const judged = results.filter(({ record }) => record.verdict);
    return judged.find(({ record }) => record.verdict?.result !== 'pass') ?? judged.at(-1);
  }

  /** Serves a finished run until Ctrl-C. */
  serve(input: StageInput): Promise<void> {
    return servePages(this.#host, input.directory, undefined, (wait) => showRun(this.#host, input, this.#viewer, wait));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#viewer[Symbol.asyncDispose]();
  }
}
