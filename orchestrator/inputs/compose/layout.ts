/** The part of a Compose project that a run starts, loads and scrapes, according to the manifest's `compose`. */

import { resolve } from 'node:path';
import type { ComposeNodes, SystemMetrics } from '../../../api/system.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { GamedayError } from '../../model/index.ts';
import type { ComposeProject, Service } from './project.ts';
import { readProject } from './reading.ts';
import { readScrapeJobs, type ScrapeJob } from './scrape_jobs.ts';
import { type Endpoint, mainPort, publishedAs, replicaNames, replicasOf, tcpPorts, whyLeftOut } from './services.ts';

/** A port of one container. */
export interface ReplicaPort extends Endpoint {
  /** The index of the container within its service, from 0. */
  readonly replica: number;
}

export interface Scrape extends ReplicaPort, Pick<ScrapeJob, 'path' | 'labels' | 'ignored'> {
  /** The position of the node; absent for other services, such as exporters. */
  readonly node?: number;
}

export interface Layout {
  readonly project: ComposeProject;
  /** The services that a run starts. */
  readonly started: readonly string[];
  readonly nodes: readonly ReplicaPort[];
  /** Where the load goes, with the path of its base URL. */
  readonly entry: Endpoint & { readonly path: string };
  /** Set if labels mark the nodes, as `labels.ts` says. It has the servers of the manifest's backing service. */
  readonly labelled?: { readonly backing: readonly ReplicaPort[] };
  readonly scrapes: readonly Scrape[];
}

interface Described {
  readonly compose: ComposeNodes;
  readonly metrics?: SystemMetrics | undefined;
}

/** @throws USAGE */
export async function readLayout(described: Described, home: string): Promise<Layout> {
  const { file, prometheus, services, entry } = described.compose;
  const files = [file].flat().map((each) => resolve(home, each));
  const project = await readProject(files, [...services, ...(entry === undefined ? [] : [entry])]);
  const jobs = prometheus === undefined ? [] : readScrapeJobs(resolve(home, prometheus), project);
  return layoutOf(project, jobs, described);
}

/** @throws USAGE */
export function layoutOf(project: ComposeProject, jobs: readonly ScrapeJob[], described: Described): Layout {
  const { services, entry: entryWord = services[0]! } = described.compose;
  const endpoints = services.map((word) => namedEndpoint(project, word));
  const names = endpoints.map(({ service }) => service);
  const twice = names.find((name, place) => names.indexOf(name) < place);
  if (twice !== undefined) throw mistake(`\`compose.services\` has ${twice} twice`);
  const entry = namedEndpoint(project, entryWord);
  const started = startedServices(project, [...names, entry.service]);
  for (const name of started) assertIsolable(name, project.services[name]!);
  const nodes = endpoints.flatMap((endpoint) => replicaPorts(project, endpoint));
  const reachable = jobs.filter(({ service }) => started.includes(service));
  return { project, started, nodes, entry, scrapes: planScrapes(project, reachable, nodes, described) };
}

export function replicaPorts({ services }: ComposeProject, { service, port }: Endpoint): ReplicaPort[] {
  return Array.from({ length: replicasOf(services[service]!) }, (_, replica) => ({ service, port, replica }));
}

function mistake(message: string): GamedayError {
  return new GamedayError('USAGE', message);
}

/** Reads `api`, `api:8080` or `api:8080/v1`. Throws USAGE. */
export function namedEndpoint({ services }: ComposeProject, word: string): Layout['entry'] {
  const [, name = word, written, path = ''] = /^([^:/]+)(?::(\d+))?(\/.*)?$/.exec(word) ?? [];
  const known = Object.keys(services);
  if (!known.includes(name))
    throw mistake(`the Compose file has no service "${name}": it has ${known.join(', ')}${suggestion(name, known)}`);
  const reason = whyLeftOut(name, services[name]!);
  if (reason !== undefined) throw mistake(`a run does not start the service ${name}, since ${reason}: name another`);
  const port = written === undefined ? mainPort(services[name]!) : Number(written);
  if (port === undefined)
    throw mistake(`the Compose file names no port of the service ${name}: write it as in ${name}:8080`);
  return { service: name, port, path };
}

/**
 * Returns the services that `docker compose up` starts, the named ones, and their dependencies. Services that a run
 * never starts are left out.
 */
function startedServices({ services }: ComposeProject, named: readonly string[]): string[] {
  const canStart = (name: string) => services[name] !== undefined && whyLeftOut(name, services[name]) === undefined;
  const usual = Object.keys(services).filter((name) => (services[name]!.profiles ?? []).length === 0);
  const started = new Set([...named, ...usual].filter(canStart));
  for (const name of started)
    for (const needed of Object.keys(services[name]!.depends_on ?? {}).filter(canStart)) started.add(needed);
  return [...started];
}

/** Refuses a service whose copy would share ports, volumes or processes with what runs on the machine. */
function assertIsolable(name: string, service: Service): void {
  const { volumes_from: volumeSources = [], provider } = service;
  const shared = [
    ...(['network_mode', 'pid'] as const)
      .filter((field) => /^(host$|container:)/.test(service[field] ?? ''))
      .map((field) => `${field}: ${service[field]}`),
    ...(provider === undefined ? [] : ['provider']),
    ...volumeSources.filter((source) => source.startsWith('container:')).map((source) => `volumes_from: ${source}`),
  ];
  if (shared.length > 0)
    throw mistake(
      `the service ${name} has \`${shared[0]}\`, so a run could not keep it apart from your own containers and ports: ` +
        'change that in a second Compose file, and name both',
    );
}

/**
 * Returns the scrape targets: one for each node, taken from its job or else from the manifest's `metrics`, and all
 * other targets of the jobs.
 */
function planScrapes(
  project: ComposeProject,
  jobs: readonly ScrapeJob[],
  nodes: readonly ReplicaPort[],
  { compose, metrics }: Described,
): Scrape[] {
  if (metrics === undefined) return [];
  const listed = jobs.flatMap((job) => replicasScraped(project, job));
  const ofNodes = nodes.map((place, node) => {
    const { service, replica, port } = place;
    const labels = { job: compose.jobs?.[service] ?? service, instance: instanceName(project, place, port) };
    const own = listed.find((scrape) => scrape.service === service && scrape.replica === replica);
    return { own, scrape: { ...(own ?? { ...place, path: metrics.path, labels, ignored: [] }), node } };
  });
  const others = listed.filter((scrape) => !ofNodes.some(({ own }) => own === scrape));
  const distinct = new Map(others.map((scrape) => [JSON.stringify(scrape.labels), scrape]));
  return [...ofNodes.map(({ scrape }) => scrape), ...distinct.values()];
}

/** Returns the one replica that the job's address names, or all of them. */
function replicasScraped(project: ComposeProject, job: ScrapeJob): Scrape[] {
  const { address, path, labels, ignored } = job;
  const [host = '', written] = address.split(':');
  const all = replicaPorts(project, job);
  const range = tcpPorts(project.services[job.service]!).flatMap((port) =>
    port.target === job.port ? publishedAs(port) : [],
  );
  const named = all.filter(
    ({ service, replica }) =>
      replicaNames(project, service, replica).includes(host) ||
      (host !== service && range.length > 1 && range[replica] === Number(written)),
  );
  const places = named.length > 0 ? named : all;
  return places.map((place) => {
    const instance = places.length === 1 ? address : instanceName(project, place, job.port);
    return {
      ...place,
      path,
      labels: { ...labels, instance: (places.length === 1 && labels.instance) || instance },
      ignored,
    };
  });
}

/** Returns `api:8080`, or `shop-api-2:8080` for one of several replicas. */
function instanceName(project: ComposeProject, { service, replica }: ReplicaPort, port: number): string {
  const isAlone = replicasOf(project.services[service]!) === 1;
  return `${isAlone ? service : replicaNames(project, service, replica)[0]}:${port}`;
}
