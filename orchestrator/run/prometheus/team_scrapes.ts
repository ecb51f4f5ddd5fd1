/**
 * Scrapes a Compose project as the team's `prometheus.yml` says. The series get no label of Gameday. The jobs hold
 * secrets, so they are written to a folder that is removed with the containers.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Document, stringify } from 'yaml';
import type { SystemMetrics } from '../../../api/system.ts';
import { replaceFile } from '../../files/replace_file.ts';
import { Hosts, type ReplicaPort } from '../../inputs/compose/hosts.ts';
import { timesAtHome } from '../../inputs/compose/scrape_file.ts';
import {
  instanceName,
  planScrapes,
  type Scrape,
  type ScrapePlan,
  type TeamTarget,
} from '../../inputs/compose/scrape_jobs.ts';
import { type Fields, isFields } from '../../inputs/compose/yaml_file.ts';
import { analysisOf } from '../../inputs/rules/analysis.ts';
import type { FileRule } from '../../inputs/rules/file.ts';
import type { ScrapedContainers, TargetGroup } from '../../members/scraping.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import type { Labels } from '../../model/kubernetes.ts';
import type { NodeRecord } from '../../model/members.ts';
import type { RunRecord } from '../../model/record.ts';
import { pathLabels } from '../../model/scrape_targets.ts';
import { OPERATOR_INTERVAL_MS, REDISCOVERY_MS, scrapeTimes } from '../../model/scrape_times.ts';
import type { Span } from '../../model/verdict.ts';
import { withChartLabels } from './chart_labels.ts';
import type { Routes } from './proxy/main.ts';
import { proxiedAddress } from './proxy/start.ts';
import { relabelTaken } from './taken_names.ts';
import { isWaitedFor, type JobContext, jobOfRun, requestSettings } from './team_jobs.ts';
import type { Expected } from './team_start.ts';

interface Listed extends Expected {
  readonly group: TargetGroup;
  /** The file that lists it. */
  readonly file: string;
  readonly target?: TeamTarget | undefined;
}

/** The setting of `prometheus/prometheus.yml` that a node keeps if the team's file lacks it. */
const AS_ANY_NODE = { fallback_scrape_protocol: 'PrometheusText0.0.4' };
const DISCOVERY_POLL_MS = 500;
/** A stopped container stays a target for at least this long, so that rules without `for` see it down. */
const SEEN_DOWN_MS = 2500;

export class TeamScrapes {
  readonly #plan: ScrapePlan;
  readonly #inChart: (scrape: Scrape) => Labels;
  readonly #containers: ScrapedContainers;
  readonly #hosts: Hosts;
  readonly #metrics: SystemMetrics | undefined;
  readonly #rules: readonly FileRule[];
  readonly #listed: Listed[] = [];
  readonly #withdrawn = new Set<Expected>();
  readonly #stoppedAt = new Map<Listed, number>();
  /** When each target that had vanished was listed again. */
  readonly #returnedAt = new Map<Listed, number>();
  readonly #vanishedAt = new Map<Listed, number>();
  readonly #onReturn: (undiscovered: Span) => void;
  readonly #written = new Map<string, string>();
  #files = 0;
  #timer: NodeJS.Timeout | undefined;

  /**
   * @param rules the system's own rules
   * @param onReturn is called when a target that had vanished is listed again
   * @param inChart the labels that each member has in the team's cluster, by its position
   */
  constructor(
    containers: ScrapedContainers,
    rules: readonly FileRule[],
    onReturn: (undiscovered: Span) => void,
    inChart: readonly Labels[] = [],
  ) {
    const { project, started, scrapeSources, nodes } = containers.layout;
    this.#containers = containers;
    this.#hosts = new Hosts(project, started, containers.ipOf);
    this.#metrics = scrapeSources.metrics;
    this.#rules = rules;
    this.#onReturn = onReturn;
    const plan = planScrapes(scrapeSources, this.#hosts, nodes);
    this.#inChart = (scrape) => inChart[containers.positionOf(scrape) ?? -1] ?? {};
    this.#plan = withChartLabels(plan, rules, this.#inChart);
  }

  get listed(): readonly Listed[] {
    return this.#listed.filter((each) => !this.#withdrawn.has(each));
  }

  /** The number of nodes that run again after a stop, and that Prometheus may not have discovered yet. */
  get undiscoveredNodes(): number {
    const lateMs = this.#rediscoveryMs;
    const isRecent = (each: Listed) => performance.now() < (this.#returnedAt.get(each) ?? -lateMs) + lateMs;
    return this.listed.filter((each) => each.node !== undefined && !this.#stoppedAt.has(each) && isRecent(each)).length;
  }

  get #rediscoveryMs(): number {
    return REDISCOVERY_MS + scrapeTimes(this.#metrics).intervalMs;
  }

  /** Returns what the judge has to know of the scrapes. */
  facts(
    nodes: readonly NodeRecord[],
  ): Pick<RunRecord, 'nodes' | 'teamIntervals' | 'teamPrometheusVersion' | 'unscraped'> {
    const { evaluationMs, scrapeMs, container } = this.#containers.layout.scrapeSources.file!;
    const { scrapes, leftOut } = this.#plan;
    const byJob = scrapes.flatMap((each) => (each.target ? [[each.labels.job, this.#intervalAtHome(each)]] : []));
    return {
      nodes: nodes.map((node) => {
        const target = scrapes.find((scrape) => scrape.node === node.index)?.labels;
        return { ...node, target, scraped: target === undefined ? false : undefined };
      }),
      teamIntervals: { evaluationMs, scrapeMs, byJob: Object.fromEntries(byJob) },
      teamPrometheusVersion: container.version,
      unscraped: leftOut.length === 0 ? undefined : leftOut,
    };
  }

  /** A job that the chart has too is scraped in the cluster, where the file does not apply. */
  #intervalAtHome(scrape: Scrape): number {
    const inChart = this.#inChart(scrape);
    const ofFile = timesAtHome(scrape.target!.relabelled).intervalMs;
    if (inChart.job !== scrape.labels.job) return ofFile;
    return inChart.__scrape_interval__ ? timesAtHome(inChart).intervalMs : Math.min(ofFile, OPERATOR_INTERVAL_MS);
  }

  /** Writes the jobs. The returned function adds them to the run's configuration. */
  start(proxyUrl: string): (configuration: Document) => void {
    const context: JobContext = {
      container: this.#containers.layout.scrapeSources.file!.container,
      proxyUrl,
      metrics: this.#metrics,
      rules: this.#rules,
      keep: (text) => this.#keep('secret', text),
    };
    const { scrapes } = this.#plan;
    const targets = [...new Set(scrapes.flatMap(({ target }) => target ?? []))];
    const jobs = [
      ...[...Map.groupBy(targets, ({ job }) => job).values()].map((some) => this.#teamJob(some, context)),
      ...scrapes.filter(hasNoTargetAlone).map((scrape) => this.#nodeJob(scrape, context)),
    ];
    this.#discover();
    this.#timer = setInterval(() => this.#discover(), DISCOVERY_POLL_MS);
    const file = this.#keep(
      'jobs.yml',
      stringify({ scrape_configs: jobs }, { aliasDuplicateObjects: false, version: '1.1' }),
    );
    return (configuration) => {
      configuration.set('scrape_config_files', [file]);
      // The team may have a job with the name of the run's own.
      configuration.setIn(['scrape_configs', 0, 'job_name'], 'gameday-orchestrator');
    };
  }

  /** Takes a target that Gameday has added off the list. */
  withdraw(listed: Expected): void {
    this.#withdrawn.add(listed);
    this.#discover();
  }

  /** Stops following the containers. Call this before their folder is removed. */
  freeze(): void {
    clearInterval(this.#timer);
  }

  /** Returns the addresses whose containers are all among these members. */
  addressesOf(positions: readonly number[]): string[] {
    const isAmong = (place: ReplicaPort) => positions.includes(this.#containers.positionOf(place) ?? -1);
    return this.#addresses().flatMap(({ address, places }) => (places.every(isAmong) ? address : []));
  }

  /** Returns what the proxy has to know. An address that several targets share gets the longest of their timeouts. */
  routes(): Routes {
    return new Map(
      [...Map.groupBy(this.#addresses(), ({ address }) => address)].map(([address, same]) => {
        const ports = same.at(-1)!.places.flatMap((each) => this.#containers.publishedPort(each) ?? []);
        const timeoutMs = Math.max(...same.map(({ target }) => timesAtHome(target?.relabelled ?? {}).timeoutMs));
        const waits = same.every(({ target }) => isWaitedFor(target?.job ?? {}, this.#metrics));
        return [address, { places: ports.map((port) => ({ host: '127.0.0.1', port })), ...(waits && { timeoutMs }) }];
      }),
    );
  }

  #addresses() {
    const { scrapes } = this.#plan;
    const alone = scrapes
      .filter(hasNoTargetAlone)
      .map((each) => ({ address: this.#addressOf(each), places: [each], target: each.target }));
    const listed = scrapes.flatMap(({ target }) =>
      [target ?? [], target?.login ?? []]
        .flat()
        .map(({ url, places }) => ({ address: proxiedAddress(url), places, target })),
    );
    return [...alone, ...listed];
  }

  #addressOf(place: ReplicaPort): string {
    return instanceName(this.#hosts, place).toLowerCase();
  }

  #teamJob(targets: readonly TeamTarget[], context: JobContext): Fields {
    const file = this.#keep('targets.json', '[]');
    for (const target of targets) {
      const { whileRunning } = target.discovered;
      // A container that has done its job before the load, such as a migration, is never discovered.
      if (whileRunning !== undefined && this.#containers.isStopped(whileRunning)) continue;
      const { __address__: address, ...labels } = target.discovered.labels;
      const own = this.#plan.scrapes.find((scrape) => scrape.target === target && !hasNoTargetAlone(scrape));
      this.#listed.push({
        group: { targets: [address!], labels },
        labels: target.labels,
        file,
        target,
        node: own?.node,
      });
    }
    return { ...jobOfRun(targets, context), file_sd_configs: [{ files: [file], refresh_interval: '1s' }] };
  }

  /**
   * A node that the file lacks is scraped as the manifest says. Where replicas share one target, Gameday watches each
   * of them under its own job and keeps only `up`, which the team's rules do not see.
   */
  #nodeJob(scrape: Scrape, context: JobContext): Fields {
    const { target, node } = scrape;
    const file = this.#keep('targets.json', '[]');
    const address = this.#addressOf(scrape);
    const request = Object.entries(target?.relabelled ?? pathLabels(scrape.path));
    const labels = target === undefined ? scrape.labels : { job: 'gameday', instance: address, node: String(node) };
    const hidden = Object.fromEntries(request.filter(([name]) => /^__(param_|scheme__|metrics_path__)/.test(name)));
    this.#listed.push({
      group: { targets: [address], labels: { ...hidden, ...labels } },
      labels,

      file,
      node,
    });
    const settings = requestSettings(target?.job ?? AS_ANY_NODE, context);
    const tls = isFields(settings.tls_config) ? settings.tls_config : {};
    const recorded = this.#rules.flatMap(({ record }) => record || []);
    return {
      ...settings,
      job_name: `gameday-node-${node}`,
      tls_config: target && { server_name: target.url.hostname, ...tls },
      file_sd_configs: [{ files: [file], refresh_interval: '1s' }],
      relabel_configs: [],
      metric_relabel_configs: target === undefined ? relabelTaken(recorded) : [{ action: 'drop' }],
    };
  }

  /** Writes the lists of targets. DNS and Docker do not list a container that has stopped. */
  #discover(): void {
    for (const [file, all] of Map.groupBy(this.#listed, (each) => each.file)) {
      const present = all.filter((each) => !this.#withdrawn.has(each) && !this.#hasVanished(each));
      const text = JSON.stringify(present.map(({ group }) => group));
      if (this.#written.get(file) !== text) replaceFile(file, text);
      this.#written.set(file, text);
    }
  }

  /**
   * At home a stopped container is a target until discovery asks again. A run shortens that time as it does the scrape
   * interval, but leaves enough for each rule on `up` that could fire within it.
   */
  #hasVanished(listed: Listed): boolean {
    const container = listed.target?.discovered.whileRunning;
    if (container === undefined || !this.#containers.isStopped(container)) {
      this.#stoppedAt.delete(listed);
      this.#noteReturn(listed);
      return false;
    }
    if (!this.#stoppedAt.has(listed)) this.#stoppedAt.set(listed, performance.now());
    const waits = this.#rules
      .filter(({ expr }) => analysisOf({ expr }).metrics.includes('up'))
      .map((rule) => parsePrometheusDuration(rule.for ?? '') ?? 0);
    const neededMs = SEEN_DOWN_MS + Math.max(0, ...waits.filter((ms) => ms < container.refreshMs));
    const isDue = performance.now() - this.#stoppedAt.get(listed)! > neededMs;
    if (isDue && !this.#vanishedAt.has(listed)) this.#vanishedAt.set(listed, Date.now());
    return isDue;
  }

  #noteReturn(listed: Listed): void {
    const from = this.#vanishedAt.get(listed);
    if (from === undefined) return;
    this.#vanishedAt.delete(listed);
    this.#returnedAt.set(listed, performance.now());
    this.#onReturn({ from, to: Date.now() + this.#rediscoveryMs });
  }

  #keep(name: string, text: string): string {
    this.#files += 1;
    const file = join(this.#containers.folder, `scrape-${this.#files}-${name}`);
    writeFileSync(file, text, { mode: 0o600 });
    return file;
  }
}

/** Returns whether the scrape is that of a node which the file lacks, or reaches only by a name that replicas share. */
function hasNoTargetAlone({ node, target }: Scrape): boolean {
  return node !== undefined && target?.places.length !== 1;
}
