/** Scrapes a system as the monitors of its chart say. As with a team's `prometheus.yml`, the series get no label of Gameday. */

import { join } from 'node:path';
import type { Document } from 'yaml';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { RunContext } from '../../context/run_context.ts';
import { replaceFile } from '../../files/replace_file.ts';
import { timesAtHome } from '../../inputs/compose/scrape_file.ts';
import { type Fields, mappings } from '../../inputs/compose/yaml_file.ts';
import { seriesLabels } from '../../inputs/kubernetes/monitors/targets.ts';
import type { Rendered } from '../../inputs/kubernetes/render.ts';
import type { FileRule } from '../../inputs/rules/file.ts';
import type { Cluster } from '../../members/types.ts';
import type { NodeRecord } from '../../model/members.ts';
import { scrapedMembers } from '../../model/membership.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import { OPERATOR_INTERVAL_MS, REDISCOVERY_MS, scrapeTimes } from '../../model/scrape_times.ts';
import { type ChartTarget, type ChartTargets, targetsOfMembers, targetsOfPods } from './chart_targets.ts';
import type { Routes } from './proxy/main.ts';
import { proxiedAddress, REPEATABLE } from './proxy/start.ts';
import { relabelTaken } from './taken_names.ts';
import type { Expected } from './team_start.ts';

const TARGETS = 'targets/chart.json';
const POLL_MS = 200;
/** The job of the targets that no monitor has. The cluster's pages name the namespace and the pod of each series. */
const [ADDED, OF_CLUSTER] = [{ job_name: 'members' }, { job_name: 'cluster', honor_labels: true }];
/** A pod shares these labels with the one that replaces it. */
const LASTING = /^(job|namespace|service|endpoint|container|app|app_kubernetes_io_(name|component))$/;

export class ChartScrapes {
  readonly #cluster: Cluster;
  readonly #context: RunContext;
  readonly #rules: readonly FileRule[];
  readonly #targets: ChartTargets;
  /** The positions of the members that no monitor has, and that have no metrics. */
  readonly #withdrawn = new Set<number | undefined>();
  /** For the address of each target, by when Prometheus is sure to have scraped it. */
  #knownAt: ReadonlyMap<string, number> | undefined;
  #written: string | undefined;
  #timer: NodeJS.Timeout | undefined;

  /** @param rules the system's own rules */
  constructor(cluster: Cluster, rendered: Rendered, rules: readonly FileRule[], context: RunContext) {
    const { manifest } = context.options.loaded;
    const { scrapedPods } = cluster;
    this.#cluster = cluster;
    this.#context = context;
    this.#rules = rules;
    this.#targets = scrapedPods
      ? targetsOfPods(cluster, manifest, scrapedPods)
      : targetsOfMembers(cluster, manifest, rendered, rules);
  }

  get listed(): Expected[] {
    return this.#present().map(({ job, labels, position, isMain }) => ({
      labels: seriesLabels(labels),
      target: job,
      node: isMain ? position : undefined,
    }));
  }

  /** The number of nodes with a new pod that Prometheus may not have discovered yet. */
  get undiscoveredNodes(): number {
    const isNode = ({ isMain, position }: ChartTarget) => isMain && position! < this.#cluster.nodes.length;
    const isNew = ({ labels }: ChartTarget) => Date.now() < (this.#knownAt?.get(labels.__address__!) ?? 0);
    return this.#cluster.scrapedPods ? this.#present().filter(isNode).filter(isNew).length : 0;
  }

  /** Returns what the judge has to know of the scrapes. An interval that no monitor states is not held against a rule. */
  facts(nodes: readonly NodeRecord[]): Pick<RunRecord, 'nodes' | 'jobs' | 'teamIntervals'> {
    const targets = this.#targets.now().toSorted((a, b) => (a.position ?? Infinity) - (b.position ?? Infinity));
    const stated = targets.filter(({ labels }) => labels.__scrape_interval__);
    const byJob = Object.fromEntries(stated.map(({ labels }) => [labels.job, timesAtHome(labels).intervalMs]));
    return {
      nodes: nodes.map((node) => {
        const main = targets.find(({ position, isMain }) => isMain && position === node.index);
        if (main === undefined) return { ...node, scraped: false };
        const lasting = Object.fromEntries(Object.entries(main.labels).filter(([name]) => LASTING.test(name)));
        const lastingLabels = this.#cluster.scrapedPods && lasting;
        return { ...node, scraped: undefined, target: seriesLabels(main.labels), lastingLabels };
      }),
      jobs: targets.length === 0 ? undefined : [...new Set(targets.flatMap(({ labels }) => labels.job ?? []))],
      teamIntervals: { evaluationMs: OPERATOR_INTERVAL_MS, scrapeMs: OPERATOR_INTERVAL_MS, byJob },
    };
  }

  /** The returned function adds the jobs to the run's configuration. Its own jobs have the credentials of nodes. */
  start(proxyUrl: string): (configuration: Document) => void {
    const recorded = this.#rules.flatMap(({ record }) => record || []);
    const { intervalMs, timeoutMs } = scrapeTimes(this.#context.options.loaded.manifest.metrics);
    const jobOfRun = (own: Fields, settings: Fields) => ({
      ...own,
      ...settings,
      ...REPEATABLE,
      job_name: `${own.job_name}/${settings.job_name}`,
      scrape_interval: `${intervalMs}ms`,
      scrape_timeout: `${timeoutMs}ms`,
      proxy_url: proxyUrl,
      // The certificates of a copy are not those that the monitor trusts.
      tls_config: { insecure_skip_verify: this.#cluster.scrapedPods !== undefined },
      file_sd_configs: [{ files: [TARGETS], refresh_interval: '1s' }],
      relabel_configs: [
        ...mappings(own.relabel_configs),
        { action: 'keep', source_labels: ['__job'], regex: RegExp.escape(String(settings.job_name)) },
        { source_labels: ['__node_at_home'], target_label: 'node' },
      ],
      metric_relabel_configs: [...mappings(settings.metric_relabel_configs), ...relabelTaken(recorded)],
    });
    return (configuration) => {
      const own = mappings(configuration.toJS().scrape_configs);
      const all = [...this.#targets.jobs.map(({ settings }) => settings), ADDED, OF_CLUSTER];
      const jobs = [own[0], ...own.flatMap((each) => all.map((settings) => jobOfRun(each, settings)))];
      configuration.set('scrape_configs', configuration.createNode(jobs, { aliasDuplicateObjects: false }));
      this.follow();
    };
  }

  /** Keeps the list of targets up to date. */
  follow(): void {
    this.#write();
    // After an error, such as a full disk, the next turn tries again.
    this.#timer ??= setInterval(() => orUndefined(() => this.#write()), POLL_MS);
  }

  withdraw({ node }: Expected): void {
    this.#withdrawn.add(node);
    this.#write();
  }

  freeze(): void {
    clearInterval(this.#timer);
  }

  addressesOf(positions: readonly number[]): string[] {
    return this.#targets
      .now()
      .flatMap(({ labels, position }) => (positions.includes(position!) ? proxiedAddress(urlOf(labels)) : []));
  }

  /** An address that several targets share gets the longest of their timeouts. */
  routes(): Routes {
    const waits = this.#context.options.loaded.manifest.metrics?.timeoutSeconds === undefined;
    const all = [...this.#targets.now().map(({ labels }) => labels), ...(this.#cluster.scrapedPods?.pages ?? [])];
    const byAddress = Map.groupBy(all, (labels) => proxiedAddress(urlOf(labels)));
    return new Map(
      [...byAddress].map(([address, same]) => {
        const [, host, port] = /^\[?(.*?)\]?:(\d+)$/.exec(address)!;
        const timeoutMs = Math.max(...same.map((labels) => timesAtHome(labels).timeoutMs));
        return [address, { places: [{ host: host!, port: Number(port) }], ...(waits && { timeoutMs }) }];
      }),
    );
  }

  #present(): ChartTarget[] {
    const members = scrapedMembers(this.#cluster.all, this.#context.journal.record.faults).map(({ index }) => index);
    const isListed = ({ job, position }: ChartTarget) =>
      position === undefined || (members.includes(position) && (job !== undefined || !this.#withdrawn.has(position)));
    return this.#targets.now().filter(isListed);
  }

  #write(): void {
    const present = this.#present();
    const groups = [
      ...present.map(({ job, labels, position }) => groupOf(labels, job?.settings ?? ADDED, position)),
      ...(this.#cluster.scrapedPods?.pages ?? []).map((labels) => groupOf(labels, OF_CLUSTER)),
    ];
    const text = JSON.stringify(groups);
    if (text === this.#written) return;
    replaceFile(join(this.#context.journal.directory.path, RUN_FILES.prometheus, TARGETS), text);
    this.#written = text;
    this.#noteNew(present.map(({ labels }) => labels.__address__!));
  }

  /** A fault excuses alerts until Prometheus has found the pods that it brought. */
  #noteNew(addresses: readonly string[]): void {
    const { journal, options } = this.#context;
    const before = this.#knownAt;
    const span = {
      from: Date.now(),
      to: Date.now() + REDISCOVERY_MS + scrapeTimes(options.loaded.manifest.metrics).intervalMs,
    };
    this.#knownAt = new Map(addresses.map((address) => [address, before ? (before.get(address) ?? span.to) : 0]));
    if (before !== undefined && addresses.some((address) => !before.has(address)))
      journal.update({ undiscovered: [...(journal.record.undiscovered ?? []), span] });
  }
}

/** A target has its member's position as `node` only until its job has chosen the credentials by that. */
function groupOf(all: ChartTarget['labels'], { job_name }: Fields, position?: number) {
  const { __address__, __scrape_interval__, __scrape_timeout__, node = '', ...labels } = all;
  return {
    targets: [__address__],
    labels: { ...labels, __job: job_name, __node_at_home: node, node: `${position ?? ''}` },
  };
}

function urlOf({ __scheme__ = 'http', __address__ }: ChartTarget['labels']): URL {
  return new URL(`${__scheme__}://${__address__}`);
}
