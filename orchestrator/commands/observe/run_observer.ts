/** `run --observe`: one Grafana follows all runs of the command. In a terminal it then stays, as with `open`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import { isCi } from '../../../tools/surroundings.ts';
import { EXIT } from '../../model/exit_code.ts';
import type { RunRecord } from '../../model/record.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import { dashboardLink } from '../../programs/grafana/server.ts';
import type { StoredRun } from '../../run/backend.ts';
import type { PlannedRun } from '../../run/conductor.ts';
import type { RunEvent } from '../../run/events.ts';
import { type Context, note } from '../cli/context.ts';
import { withRun } from '../runs/stored_run.ts';
import { serveRun } from './finished_run.ts';
import { Viewer } from './viewer.ts';

export class RunObserver implements AsyncDisposable {
  readonly #context: Context;
  readonly #viewer: Viewer;
  /** Whether the runs have a Prometheus on this machine while they last. */
  readonly #isLive: boolean;
  #grafanaUrl: string | undefined;
  #record: RunRecord | undefined;

  private constructor(context: Context, viewer: Viewer, isLive: boolean) {
    this.#context = context;
    this.#viewer = viewer;
    this.#isLive = isLive;
  }

  /** Grafana is ready before the first run begins, so that its start takes no processor from the nodes. */
  static async start(context: Context, plans: readonly PlannedRun[]): Promise<RunObserver> {
    const isLive = plans.every(({ backend }) => backend.features.includes('live'));
    const observer = new RunObserver(context, await Viewer.start(context, 'observe'), isLive);
    if (!isLive) {
      note(context, '--observe: with this backend, Grafana can show a run only when it is over');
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

  /** Takes each event of a run. Returns the link to the run when there is something to see. */
  follow(event: RunEvent): string | undefined {
    if (event.type === 'created') this.#record = event.record;
    if (event.type === 'phase' && event.phase === 'stopping') this.#viewer.showLive(undefined);
    if (event.type !== 'prometheus' || this.#grafanaUrl === undefined) return undefined;
    this.#viewer.showLive(event.url);
    const { startedAt, id } = this.#record!;
    return dashboardLink(this.#grafanaUrl, 'overview', { from: startedAt, to: 'now', runId: id });
  }

  /** Serves the first run that did not pass, or else the last, until Ctrl-C. Returns at once if no person is there to press it. */
  async stay(results: readonly StoredRun[], { json }: { readonly json: boolean }): Promise<void> {
    const context = this.#context;
    // The first runs of a long suite may have been pruned.
    const judged = results.filter(({ record, directory }) => record.verdict && existsSync(directory.path));
    const shown = judged.find(({ record }) => record.verdict?.result !== 'pass') ?? judged.at(-1);
    const isMissing = this.#isLive && this.#grafanaUrl === undefined;
    if (shown === undefined || isMissing || context.signals.signal.aborted) return;
    if (json || !context.terminal.stdout.isTTY || isCi(process.env)) {
      note(context, `to see the finished run in Grafana: \`gameday open ${shown.record.id}\``);
      return;
    }
    note(context, `\nshowing ${shown.record.id}`);
    try {
      await withRun(context, shown.directory.path, async (input) => {
        await serveRun(context, input, this.#viewer);
        return EXIT.pass;
      });
    } catch (error) {
      // The exit code is the verdict's, whatever happens after it.
      if (!context.signals.signal.aborted) note(context, `could not show the run: ${messageOf(error)}`);
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#viewer[Symbol.asyncDispose]();
  }
}
