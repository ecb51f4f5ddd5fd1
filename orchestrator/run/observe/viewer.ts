/**
 * Keeps a read-only Prometheus endpoint and a Grafana running for as long as a command runs. They show one run at a
 * time.
 */

import type { ObtainedTool } from '../../../tools/obtain.ts';
import type { StageInput } from '../../context/options.ts';
import type { DataDirectory } from '../../files/data_directory.ts';
import { type GrafanaSetup, startGrafana } from '../../programs/grafana/server.ts';
import { Child } from '../../programs/process/child.ts';
import { freePort } from '../../programs/process/ports.ts';
import { openRunSeries, type StoredSeries } from '../../programs/prometheus/stored.ts';
import { PrometheusGateway } from './gateway.ts';
import { ServerFolder } from './server_folder.ts';

const RUN_DASHBOARDS = ['overview', 'requests', 'faults', 'soak'] as const;

/** What the command provides to a viewer. */
export interface ViewerHost {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly data: DataDirectory;
  readonly signal: AbortSignal;
  /** Prints a line of the result. */
  print(text: string): void;
  /** Prints progress or a warning. */
  note(text: string): void;
  /** Resolves with undefined if Grafana cannot be obtained, after printing the reason. */
  obtainGrafana(): Promise<ObtainedTool | undefined>;
}

export class Viewer implements AsyncDisposable {
  readonly prometheusUrl: string;
  readonly #host: ViewerHost;
  readonly #folder: ServerFolder;
  readonly #gateway: PrometheusGateway;
  #series: StoredSeries | undefined;
  #grafanaUrl: Promise<string | undefined> | undefined;

  private constructor(host: ViewerHost, folder: ServerFolder, gateway: PrometheusGateway, prometheusUrl: string) {
    this.#host = host;
    this.#folder = folder;
    this.#gateway = gateway;
    this.prometheusUrl = prometheusUrl;
  }

  static async start(host: ViewerHost, command: 'open' | 'observe'): Promise<Viewer> {
    const folder = new ServerFolder(host.data, command);
    const gateway = new PrometheusGateway();
    return new Viewer(host, folder, gateway, await gateway.start());
  }

  /** Shows the Prometheus of a run in progress; undefined once it has stopped. */
  showLive(url: string | undefined): void {
    this.#gateway.upstream = url === undefined ? undefined : { url };
  }

  /** Shows a copy of the series that a run has stored. Throws like `openRunSeries`. */
  async showStored({ directory, tools, signal }: StageInput): Promise<void> {
    const isReadOnly = true;
    this.#series = await openRunSeries({ directory, tools, signal, registry: this.#folder.registry }, isReadOnly);
    this.#gateway.upstream = this.#series;
  }

  /**
   * Returns the URL of Grafana, which the first call obtains and starts. If that fails, it prints the reason and
   * returns undefined.
   */
  grafana(shown: Pick<GrafanaSetup, 'ownDashboards' | 'scrapeIntervalMs'>): Promise<string | undefined> {
    this.#grafanaUrl ??= this.#startGrafana(shown);
    return this.#grafanaUrl;
  }

  /** Stops the Prometheus of `showStored`, and deletes its copy from the run's directory. */
  async closeStored(): Promise<void> {
    const series = this.#series;
    this.#series = undefined;
    this.#gateway.upstream = undefined;
    await series?.stop();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#gateway.stop();
    await this.#folder.remove();
  }

  async #startGrafana(shown: Pick<GrafanaSetup, 'ownDashboards' | 'scrapeIntervalMs'>): Promise<string | undefined> {
    const host = this.#host;
    const tool = await host.obtainGrafana();
    if (tool === undefined) return undefined;
    const port = await freePort();
    const { path, registry } = this.#folder;
    const grafana = await startGrafana(
      host,
      tool,
      { ...shown, sharedDashboards: RUN_DASHBOARDS, port, prometheusUrl: this.prometheusUrl },
      { directory: path, spawn: (child) => Child.start(child, registry), signal: host.signal },
    );
    return grafana?.url;
  }
}
