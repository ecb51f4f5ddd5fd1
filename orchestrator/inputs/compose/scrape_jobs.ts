/** Plans what a run scrapes: the containers behind the targets of a team's `prometheus.yml`, and the nodes that it lacks. */

import type { ComposeNodes, SystemMetrics } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { AgentScrape } from '../../model/pushes.ts';
import { hostPortOf, hostPortOfUrl } from '../../model/routes.ts';
import type { UnscrapedTarget } from '../../model/scrape_targets.ts';
import { Hosts, isSameReplica, type Replica, type ReplicaPort } from './hosts.ts';
import type { ComposeProject } from './project.ts';
import { type Discovered, discover, NOT_MOUNTED } from './scrape_discovery.ts';
import { isFileSetting, OF_VICTORIA_METRICS, type PrometheusFile, readPrometheusFile } from './scrape_file.ts';
import { type Labels, relabelled } from './scrape_relabelling.ts';
import { type Endpoint, replicaNames, replicasOf, whyLeftOut } from './services.ts';
import { type Fields, isFields, mappings, texts } from './yaml_file.ts';

const ITSELF = ['localhost:9090', '127.0.0.1:9090', '0.0.0.0:9090'];

/** An address that Prometheus asks, with the ports in containers that may answer there. */
export interface Route {
  readonly url: URL;
  /** Several if the address is the name of a service with replicas. */
  readonly places: readonly ReplicaPort[];
}

export interface TeamTarget extends Route {
  /** The entry of `scrape_configs`. */
  readonly job: Fields;
  readonly discovered: Discovered;
  /** All labels after relabelling, also those that start with `__`. */
  readonly relabelled: Labels;
  /** The labels of the target's series. */
  readonly labels: Labels;
  /** Whether the target is an exporter that is asked about another server. */
  readonly isProbe: boolean;
  /** Where the job gets its token of OAuth 2. */
  readonly login?: Route | undefined;
}

interface TeamTargets {
  readonly targets: readonly TeamTarget[];
  readonly leftOut: readonly UnscrapedTarget[];
}

export interface ScrapeJob extends Endpoint {
  readonly path: string;
  readonly labels: Labels;
}

export interface Scrape extends ReplicaPort {
  readonly path: string;
  /** The labels of the target's series. */
  readonly labels: Labels;
  /** The position of the node whose target this is; absent for all other targets. */
  readonly node?: number | undefined;
  /** Absent for a node that is scraped as the manifest's `metrics` says. */
  readonly target?: TeamTarget | undefined;
}

export interface ScrapePlan {
  /** One entry for each container that may answer a target. */
  readonly scrapes: readonly Scrape[];
  /** The ports at which jobs get their tokens. */
  readonly logins: readonly ReplicaPort[];
  readonly leftOut: readonly UnscrapedTarget[];
}

export interface ScrapeSources {
  readonly file?: PrometheusFile | undefined;
  readonly metrics?: SystemMetrics | undefined;
  readonly jobs?: ComposeNodes['jobs'];
  /** What the team's collectors and agents scrape. */
  readonly ofAgents?: readonly AgentScrape[];
}

/** Returns the targets that are services of the project, without probes and services that a run never starts. Throws USAGE. */
export function readScrapeJobs(file: string, project: ComposeProject): ScrapeJob[] {
  const startable = Object.keys(project.services).filter((name) => !whyLeftOut(name, project.services[name]!));
  const { targets } = findTargets(readPrometheusFile(file, project), new Hosts(project, startable));
  return targets
    .filter(({ isProbe }) => !isProbe)
    .map(({ places: [place], url, labels }) => ({
      service: place!.service,
      port: place!.port,
      path: url.pathname,
      labels,
    }));
}

interface Surroundings {
  readonly file: PrometheusFile;
  readonly hosts: Hosts;
}

function findTargets(file: PrometheusFile, hosts: Hosts): TeamTargets {
  const all = file.jobs.flatMap((job) => {
    try {
      return targetsOfJob(job, { file, hosts });
    } catch (error) {
      return [{ job: String(job.job_name), address: 'all targets', reason: messageOf(error) }];
    }
  });
  const leftOut = all.filter((each) => 'reason' in each);
  return {
    targets: all.filter((each) => 'places' in each),
    leftOut: [...new Map(leftOut.map((each) => [JSON.stringify(each), each])).values()],
  };
}

function targetsOfJob(job: Fields, around: Surroundings): (TeamTarget | UnscrapedTarget)[] {
  const tokenUrl = isFields(job.oauth2) ? new URL(String(job.oauth2.token_url)) : undefined;
  const login = tokenUrl && { url: tokenUrl, places: around.hosts.behind(hostPortOfUrl(tokenUrl)) };
  const obstacle = obstacleOfJob(job, login, around);
  return discover(job, around.hosts, around.file.container).flatMap((discovered): (TeamTarget | UnscrapedTarget)[] => {
    if ('reason' in discovered) return [{ job: String(job.job_name), ...discovered }];
    const all = relabelled({ ...labelsOfJob(job), ...discovered.labels }, mappings(job.relabel_configs));
    if (all === undefined) return [];
    const url = URL.parse(`${all.__scheme__}://${all.__address__}`);
    const named = { job: all.job ?? String(job.job_name), address: all.__address__ ?? '' };
    if (url === null || /[/@]/.test(named.address))
      return [{ ...named, address: 'a target', reason: 'its address is not `host:port`' }];
    url.pathname = all.__metrics_path__ ?? '';
    const places = around.hosts.behind(hostPortOfUrl(url));
    const reason = whyUnreached({ url, places }, around) ?? whyUnprobed(all.__param_target, around) ?? obstacle;
    if (reason !== undefined) return [{ ...named, address: discovered.whileRunning?.service ?? named.address, reason }];
    // Prometheus 2 completes an address without a port.
    const port = /:\d+$/.test(named.address) || !around.file.container.isBeforeVersion3 ? '' : `:${places[0]!.port}`;
    const own = Object.entries(all).filter(([name]) => !name.startsWith('__'));
    const labels = { instance: `${named.address}${port}`, ...Object.fromEntries(own) };
    return [{ url, places, job, discovered, relabelled: all, labels, isProbe: '__param_target' in all, login }];
  });
}

/** Returns the labels that Prometheus gives to each target of the job before relabelling. */
export function labelsOfJob(job: Fields): Labels {
  const query = Object.entries(isFields(job.params) ? job.params : {});
  return {
    job: String(job.job_name),
    __scheme__: String(job.scheme ?? 'http'),
    __metrics_path__: String(job.metrics_path ?? '/metrics'),
    __scrape_interval__: String(job.scrape_interval ?? ''),
    __scrape_timeout__: String(job.scrape_timeout ?? ''),
    ...Object.fromEntries(query.map(([name, values]) => [`__param_${name}`, texts(values)[0] ?? ''])),
  };
}

function whyUnreached({ url, places }: Route, around: Surroundings): string | undefined {
  const isItself = ITSELF.includes(url.host) && (around.file.container.service !== undefined || places.length === 0);
  if (isItself) return 'it is your own Prometheus, which a run does not start';
  const reason = whyNotInRun(places, around);
  return reason ?? (url.port === '0' ? 'the Compose file does not name its port: add `expose`' : undefined);
}

function whyNotInRun([place]: readonly Replica[], { hosts }: Surroundings): string | undefined {
  if (place === undefined) return 'it is outside the project';
  const { service } = place;
  if (hosts.started.includes(service)) return undefined;
  const reason = whyLeftOut(service, hosts.project.services[service]!) ?? 'its profile is not active';
  return `a run does not start ${service}, since ${reason}`;
}

/** An exporter asks its `target` from within the project, so only the names of containers lead to the run's copy. */
function whyUnprobed(target: string | undefined, around: Surroundings): string | undefined {
  if (target === undefined) return undefined;
  const host = URL.parse(target.includes('://') ? target : `tcp://${target}`)?.hostname ?? '';
  const reason = whyNotInRun(around.hosts.named(host), around);
  return reason && `it probes ${host || 'another server'}, and ${reason.replace(/^it is/, 'that is')}`;
}

function obstacleOfJob(job: Fields, login: Route | undefined, around: Surroundings): string | undefined {
  if (login !== undefined && whyUnreached(login, around) !== undefined)
    return `it logs in at ${login.url.host}, which is not a container of the run`;
  let missing: string | undefined;
  withFiles(scrapeSettings(job), (path) => {
    if (around.file.container.read(path) === undefined) missing ??= path;
    return path;
  });
  return missing && `its file ${missing} ${NOT_MOUNTED}`;
}

/** Returns the settings of a job without its discovery, its proxy and its log file, which a run replaces or omits. */
export function scrapeSettings(job: Fields): Fields {
  const isReplaced = (name: string) =>
    /^static_configs$|_sd_configs$|^(no_)?proxy|^scrape_failure_log_file$/.test(name) || OF_VICTORIA_METRICS.test(name);
  const kept = Object.entries(job).filter(([name]) => !isReplaced(name));
  return Object.fromEntries(
    kept.map(([name, value]) => [name, name === 'oauth2' && isFields(value) ? scrapeSettings(value) : value]),
  );
}

/** Replaces the path of each file that the settings name, such as `basic_auth.password_file`. */
export function withFiles(settings: Fields, replace: (path: string) => string): Fields {
  const changed = Object.entries(settings).map(([name, value]) => {
    if (isFields(value)) return [name, /params$/.test(name) ? value : withFiles(value, replace)];
    if (!isFileSetting(name)) return [name, value];
    return [name, Array.isArray(value) ? texts(value).map(replace) : replace(String(value))];
  });
  return Object.fromEntries(changed);
}

/** Plans what a run scrapes: the targets of the team's `prometheus.yml`, and the nodes that neither it nor an agent has. */
export function planScrapes(
  { file, metrics, jobs, ofAgents = [] }: ScrapeSources,
  hosts: Hosts,
  nodes: readonly ReplicaPort[],
): ScrapePlan {
  const { targets = [], leftOut = [] } = file === undefined ? {} : findTargets(file, hosts);
  const listed = targets.flatMap((target) =>
    target.places.map((place): Scrape => ({ ...place, path: target.url.pathname, labels: target.labels, target })),
  );
  const pushed = ofAgents
    .flatMap(({ address = '' }) => hostPortOf(address) ?? [])
    .flatMap((each) => hosts.behind(each));
  const ofNodes = nodes.map((place): Scrape | undefined => {
    const rank = ({ port, path, target }: Scrape) =>
      Number(target!.places.length > 1) * 4 + Number(path !== metrics?.path) * 2 + Number(port !== place.port);
    const own = listed.filter((scrape) => isSameReplica(scrape, place) && !scrape.target!.isProbe);
    if (own.length > 0 || metrics === undefined) return own.toSorted((a, b) => rank(a) - rank(b))[0];
    if (pushed.some((each) => isSameReplica(each, place) && each.port === place.port)) return undefined;
    const labels = { job: jobs?.[place.service] ?? metrics.job ?? place.service, instance: instanceName(hosts, place) };
    return { ...place, path: metrics.path, labels };
  });
  const others = listed.filter((scrape) => !ofNodes.includes(scrape));
  const scrapes = [...ofNodes.flatMap((scrape, node) => (scrape ? [{ ...scrape, node }] : [])), ...others];
  return { scrapes, logins: targets.flatMap(({ login }) => login?.places ?? []), leftOut };
}

/** Returns `api:8080`, or `shop-api-2:8080` for one of several replicas. */
export function instanceName({ project }: Hosts, { service, replica, port }: ReplicaPort): string {
  const isAlone = replicasOf(project.services[service]!) === 1;
  return `${isAlone ? service : replicaNames(project, service, replica)[0]}:${port}`;
}
