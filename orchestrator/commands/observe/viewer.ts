/** A read-only Prometheus address and a Grafana, for as long as a command runs. They show one run at a time. */

import { type GrafanaSetup, startGrafana } from '../../programs/grafana/start.ts';
import { Child } from '../../programs/process/child.ts';
import { reservePorts } from '../../programs/process/ports.ts';
import { PrometheusGateway } from '../../programs/prometheus/gateway.ts';
import { openStoredSeries, type StoredSeries } from '../../programs/prometheus/stored.ts';
import type { StageInput } from '../../run/options.ts';
import { type Context, note } from '../cli/context.ts';
import { obtainOptionalTools } from '../cli/obtain_tools.ts';
import { Workplace } from './workplace.ts';

const RUN_DASHBOARDS = ['overview', 'faults', 'soak'] as const;

export class Viewer implements AsyncDisposable {
  readonly prometheusUrl: string;
  readonly #context: Context;
  readonly #workplace: Workplace;
  readonly #gateway: PrometheusGateway;
  #series: StoredSeries | undefined;
  #grafanaUrl: Promise<string | undefined> | undefined;

  private constructor(context: Context, workplace: Workplace, gateway: PrometheusGateway, prometheusUrl: string) {
    this.#context = context;
    this.#workplace = workplace;
    this.#gateway = gateway;
    this.prometheusUrl = prometheusUrl;
  }

  static async start(context: Context, command: 'open' | 'observe'): Promise<Viewer> {
    const workplace = new Workplace(context.directories.data, command);
    const gateway = new PrometheusGateway();
    return new Viewer(context, workplace, gateway, await gateway.start());
  }

  /** Shows the Prometheus of a run in progress; undefined once it has stopped. */
  showLive(url: string | undefined): void {
    this.#gateway.upstream = url === undefined ? undefined : { url };
  }

  /** Shows a copy of the series that a run has stored. Throws like `openStoredSeries`. */
  async showStored({ directory, tools, signal }: StageInput): Promise<void> {
    const { registry } = this.#workplace;
    this.#series = await openStoredSeries({
      binary: tools.get('prometheus')!.path,
      runDirectory: directory.path,
      name: 'stored-series',
      isReadOnly: true,
      signal,
      environment: registry.environment(),
      onProcess: (pid) => registry.add('prometheus (stored series)', pid),
    });
    this.#gateway.upstream = this.#series;
  }

  /** The URL of Grafana, which the first call obtains and starts. Undefined if it cannot be had: a note has then said why. */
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
    await this.#workplace.remove();
  }

  async #startGrafana(shown: Pick<GrafanaSetup, 'ownDashboards' | 'scrapeIntervalMs'>): Promise<string | undefined> {
    const context = this.#context;
    const tool = (await obtainOptionalTools(context, ['grafana'])).get('grafana');
    if (tool === undefined) return undefined;
    const reserved = await reservePorts(1);
    await reserved.release();
    const { path, registry } = this.#workplace;
    const grafana = await startGrafana(
      { root: context.root, note: (text) => note(context, text) },
      tool,
      { ...shown, sharedDashboards: RUN_DASHBOARDS, port: reserved.ports[0]!, prometheusUrl: this.prometheusUrl },
      { directory: path, spawn: (child) => Child.start(child, registry), signal: context.signals.signal },
    );
    return grafana?.url;
  }
}
