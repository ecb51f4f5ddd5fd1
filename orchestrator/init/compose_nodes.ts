/** Chooses, in a team's Compose project, the nodes, the service that takes the load, and the files of its Prometheus. */

import { existsSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { globSync } from 'tinyglobby';
import { listText } from '../../basics/list_text.ts';
import type { ComposeProject, Service } from '../inputs/index.ts';
import {
  endpointAt,
  type Layout,
  mainPort,
  namedEndpoint,
  programOf,
  readRulePatterns,
  runsK6,
  type ScrapeJob,
  tcpPorts,
  whyLeftOut,
} from '../inputs/index.ts';
import { GamedayError } from '../model/index.ts';

type Entry = Layout['entry'];

const PROXY = /^(nginx.*|openresty|haproxy|caddy|envoy|traefik|kong|varnish)$/;
/** Matches databases, brokers and monitoring tools, which are not the service under test. */
const BACKING =
  /postgres|postgis|timescale|mysql|mariadb|mssql|mongo|redis|valkey|memcached|rabbitmq|kafka|zookeeper|redpanda|nats|elasticsearch|opensearch|kibana|clickhouse|cassandra|influx|minio|localstack|keycloak|mailhog|mailpit|adminer|pgadmin|jaeger|all-in-one|zipkin|tempo|loki|opentelemetry|pushgateway|exporter/;
const PROMETHEUS_FILE = '/etc/prometheus/prometheus.yml';

/** Returns the services that `docker compose up` starts, and that a run may start. */
function usualServices({ services }: ComposeProject): [string, Service][] {
  return Object.entries(services).filter(
    ([name, service]) => whyLeftOut(name, service) === undefined && (service.profiles ?? []).length === 0,
  );
}

/**
 * Chooses the service that takes the load: the one to which the project's k6 service or the script sends it, or else
 * the only candidate.
 * @param variable the variable in which the script expects its address
 * @param written the addresses in the script's text
 * @throws USAGE
 */
export function chooseEntry(project: ComposeProject, variable: string | undefined, written: readonly string[]): Entry {
  const loaders = Object.entries(project.services).filter(([name, service]) => runsK6(name, service));
  const given = loaders.flatMap(([, { environment }]) => (variable && environment?.[variable]) || []);
  for (const address of [...given, ...written]) {
    const endpoint = endpointAt(project, address);
    if (endpoint === undefined || whyLeftOut(endpoint.service, project.services[endpoint.service]!)) continue;
    const path = given.includes(address) ? /^\w+:\/\/[^/]+(.*?)\/*$/.exec(address)?.[1] : undefined;
    return { ...endpoint, path: path ?? '' };
  }
  const own = usualServices(project).filter(([, service]) => !BACKING.test(programOf(service)));
  const published = own.filter(([, service]) => tcpPorts(service).length > 0);
  const proxies = published.filter(([name, service]) => PROXY.test(programOf(service)) || PROXY.test(name));
  const withPort = own.filter(([, service]) => mainPort(service) !== undefined);
  const names = ([proxies, published, withPort, own].find((some) => some.length > 0) ?? []).map(([name]) => name);
  if (names.length === 1 && mainPort(project.services[names[0]!]!) !== undefined)
    return namedEndpoint(project, names[0]!);
  const [first = 'NAME'] = names;
  const example = names.length > 0 && mainPort(project.services[first]!) !== undefined ? first : `${first}:8080`;
  const doubt =
    names.length > 1 ? `the load could go to ${listText(names)}` : 'the files do not say where the load goes';
  throw new GamedayError('USAGE', `${doubt}: name the service, as in \`gameday init --service ${example}\``);
}

/**
 * Chooses the nodes: the scraped services that are the team's own, or else all scraped ones. Without a Prometheus it
 * takes the entry, or the services behind it if the entry is a proxy.
 */
export function chooseNodes(project: ComposeProject, entry: Entry, jobs: readonly ScrapeJob[]): string[] {
  const { services } = project;
  const usual = new Set([entry.service, ...usualServices(project).map(([name]) => name)]);
  const isOwn = (name: string) => !BACKING.test(programOf(services[name]!)) && !PROXY.test(programOf(services[name]!));
  const scraped = [...new Set(jobs.map(({ service }) => service))].filter((name) => usual.has(name));
  const isProxy = PROXY.test(programOf(services[entry.service]!)) || PROXY.test(entry.service);
  const behind = Object.keys((isProxy && services[entry.service]!.depends_on) || {}).filter(
    (name) => usual.has(name) && isOwn(name) && mainPort(services[name]!) !== undefined,
  );
  const names = [scraped.filter(isOwn), scraped, behind].find((some) => some.length > 0) ?? [entry.service];
  const entryFirst = names.toSorted((a, b) => Number(b === entry.service) - Number(a === entry.service));
  return entryFirst.map((service) => {
    const scrapedPort = jobs.find((job) => job.service === service)?.port;
    const port = service === entry.service ? entry.port : (mainPort(services[service]!) ?? scrapedPort!);
    return endpointWord(project, { service, port, path: '' });
  });
}

/** Returns a name such as `api`, with the port and the path if the Compose file does not imply them. */
export function endpointWord({ services }: ComposeProject, { service, port, path }: Entry): string {
  return `${service}${mainPort(services[service]!) === port ? '' : `:${port}`}${path}`;
}

function prometheusService({ services }: ComposeProject): Service | undefined {
  return Object.entries(services).find(([name, service]) => [name, programOf(service)].includes('prometheus'))?.[1];
}

/** Returns the path of the configuration in the container of Prometheus. */
function configurationPath({ command }: Service): string {
  return /--config\.file[= ](\S+)/.exec(command?.join(' ') ?? '')?.[1] ?? PROMETHEUS_FILE;
}

/** Maps a path in a service's container to this machine. Returns undefined if no bind mount covers it. */
function hostPath({ volumes = [] }: Service, path: string): string | undefined {
  const covering = volumes.filter(
    ({ type, target }) => type === 'bind' && !posix.relative(target, path).startsWith('..'),
  );
  const [closest] = covering.toSorted((a, b) => b.target.length - a.target.length);
  return closest && join(closest.source!, posix.relative(closest.target, path));
}

/** Returns the `prometheus.yml` that the project mounts into its Prometheus. */
export function mountedConfiguration(project: ComposeProject): string | undefined {
  const service = prometheusService(project);
  const file = service && hostPath(service, configurationPath(service));
  return file !== undefined && existsSync(file) ? file : undefined;
}

/** Returns the rule files that the project's Prometheus loads. Throws USAGE. */
export function mountedRules(project: ComposeProject): string[] {
  const service = prometheusService(project);
  const configuration = mountedConfiguration(project);
  if (service === undefined || configuration === undefined) return [];
  const patterns = readRulePatterns(configuration).map((each) => posix.resolve(configurationPath(service), '..', each));
  // Each file may have a mount of its own, so the patterns are matched against the paths in the container.
  const mounted = (service.volumes ?? []).flatMap(({ type, source = '', target }) => {
    if (type !== 'bind' || !existsSync(source)) return [];
    const inside = /\.(ya?ml|rules)$/.test(source) ? [''] : globSync('**/*.{yaml,yml,rules}', { cwd: source, deep: 3 });
    return inside.map((file) => posix.join(target, file));
  });
  const loaded = mounted.filter((path) => patterns.some((pattern) => globPattern(pattern).test(path)));
  return [...new Set(loaded.map((path) => hostPath(service, path)!))].sort();
}

function globPattern(glob: string): RegExp {
  const escaped = glob.replaceAll(/[\\^$.+(){}|[\]]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('*', '[^/]*').replaceAll('?', '[^/]')}$`);
}

/** Returns the scripts that the project's k6 services run. */
export function mountedScripts({ services }: ComposeProject): string[] {
  const loaders = Object.entries(services).filter(([name, service]) => runsK6(name, service));
  return loaders.flatMap(([, service]) =>
    (service.command ?? []).flatMap((word) => (/^\/.*\.(js|mjs|ts)$/.test(word) && hostPath(service, word)) || []),
  );
}

/** Returns the build contexts that contain the folder. `COPY . .` would copy its runs into the image. */
export function contextsAround({ services }: ComposeProject, folder: string): string[] {
  const contexts = Object.values(services).flatMap(({ build }) => build?.context ?? []);
  return [...new Set(contexts)].filter((context) => !relative(context, folder).startsWith('..'));
}
