/**
 * Answers a job's service discovery from the Compose project, with the labels that Prometheus would get at home. No DNS
 * server and no Docker daemon is asked, so nothing outside the project can be found.
 */

import { parse } from 'yaml';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { goRegexp } from '../go_regexp.ts';
import { type Hosts, networksOf, type Replica } from './hosts.ts';
import type { PrometheusContainer } from './scrape_container.ts';
import type { Labels } from './scrape_relabelling.ts';
import { mainPort, publishedAs, replicaNames, replicasOf, tcpPorts } from './services.ts';
import { type Fields, isFields, mappings, texts } from './yaml_file.ts';

export interface Discovered {
  /** The labels before relabelling, with `__address__`. */
  readonly labels: Labels;
  /** Set if discovery lists the target only while this container runs. It asks again every `refreshMs`. */
  readonly whileRunning?: Replica & { readonly refreshMs: number };
}

/** A discovery that a run cannot answer. */
export interface Unanswered {
  readonly address: string;
  readonly reason: string;
}

type Found = Discovered | Unanswered;

export const NOT_MOUNTED =
  "is not among the bind mounts, secrets and configs of the project's Prometheus, or cannot be read";

export function discover(job: Fields, hosts: Hosts, container: PrometheusContainer): Found[] {
  return Object.entries(job).flatMap(([kind, settings]) =>
    mappings(settings).flatMap((each): Found[] => {
      if (kind === 'static_configs') return ofGroup(each);
      if (kind === 'file_sd_configs') return texts(each.files).flatMap((pattern) => ofFiles(pattern, container));
      if (kind === 'dns_sd_configs') return texts(each.names).flatMap((name) => ofDns(name, each, hosts));
      if (kind === 'docker_sd_configs') return hosts.all.flatMap((replica) => ofDocker(replica, each, hosts));
      const reason = 'a run supports only static_configs, file_sd_configs, dns_sd_configs and docker_sd_configs';
      return kind.endsWith('_sd_configs') ? [{ address: kind, reason }] : [];
    }),
  );
}

function ofGroup({ targets, labels }: Fields, more: Labels = {}): Discovered[] {
  const own = Object.entries(isFields(labels) ? labels : {}).map(([name, value]) => [name, String(value ?? '')]);
  return texts(targets).map((address) => ({ labels: { ...Object.fromEntries(own), ...more, __address__: address } }));
}

function ofFiles(pattern: string, container: PrometheusContainer): Found[] {
  const files = container.glob(pattern);
  if (files.length === 0) return [{ address: pattern, reason: `the file ${NOT_MOUNTED}` }];
  return files.flatMap((file): Found[] => {
    try {
      // Prometheus reads every value as text, so `1.10` must not become a number.
      const groups = mappings(parse(container.read(file)!, { schema: 'failsafe', logLevel: 'error' }));
      return groups.flatMap((group) => ofGroup(group, { __meta_filepath: file }));
    } catch {
      return [{ address: file, reason: 'the file cannot be read as JSON or YAML' }];
    }
  });
}

function ofDns(name: string, { type = 'SRV', port, refresh_interval }: Fields, hosts: Hosts): Found[] {
  if (String(type).toUpperCase() !== 'A')
    return [{ address: name, reason: `Docker's DNS has no records of the type ${type}: write \`type: A\`` }];
  const found = hosts.named(name);
  if (found.length === 0) return [{ address: name, reason: 'it is outside the project' }];
  return found.map((replica) => ({
    labels: { __address__: `${hosts.ipOf(replica)}:${port}`, __meta_dns_name: name },
    whileRunning: { ...replica, refreshMs: parsePrometheusDuration(String(refresh_interval)) ?? 30_000 },
  }));
}

/** Returns a target for each TCP port of the container. The port is 0 if only the image knows it. */
function ofDocker(replica: Replica, settings: Fields, hosts: Hosts): Discovered[] {
  const { project } = hosts;
  const service = project.services[replica.service]!;
  if (replicasOf(service) === 0) return [];
  const name = replicaNames(project, replica.service, replica.replica)[0]!;
  const networks = networksOf(project, replica.service);
  const labels: Labels = {
    ...service.labels,
    'com.docker.compose.project': project.name,
    'com.docker.compose.service': replica.service,
    'com.docker.compose.container-number': String(replica.replica + 1),
    'com.docker.compose.oneoff': 'False',
  };
  if (!mappings(settings.filters).every((filter) => passes(filter, name, labels, networks))) return [];
  const ofContainer = Object.entries(labels).map(([key, value]) => [
    `__meta_docker_container_label_${key.replaceAll(/\W/g, '_')}`,
    value,
  ]);
  const exposed = (service.expose ?? [])
    .filter((each) => !each.endsWith('/udp'))
    .map((each) => Number.parseInt(each, 10));
  const known = [...tcpPorts(service).map(({ target }) => target), ...exposed, ...[mainPort(service) ?? []].flat()];
  const ports = known.length > 0 ? [...new Set(known)] : [Number(settings.port ?? 0)];
  const refreshMs = parsePrometheusDuration(String(settings.refresh_interval)) ?? 60_000;
  return networks.slice(0, settings.match_first_network === false ? undefined : 1).flatMap((network) =>
    ports.map((port) => {
      const published = tcpPorts(service).flatMap((each) => (each.target === port ? publishedAs(each) : []));
      return {
        labels: {
          ...Object.fromEntries(ofContainer),
          __address__: `${hosts.ipOf(replica)}:${port}`,
          __meta_docker_container_id: name,
          __meta_docker_container_name: `/${name}`,
          __meta_docker_container_network_mode: networks[0]!,
          __meta_docker_network_name: network,
          __meta_docker_network_ip: hosts.ipOf(replica),
          __meta_docker_port_private: String(port),
          __meta_docker_port_public: String(published[replica.replica] ?? ''),
        },
        whileRunning: { ...replica, refreshMs },
      };
    }),
  );
}

/** Applies a filter of `docker ps`. All labels must match, and one value of any other filter. */
function passes({ name: kind, values }: Fields, name: string, labels: Labels, networks: readonly string[]): boolean {
  const wanted = texts(values);
  const pairs = Object.entries(labels).flatMap(([key, value]) => [key, `${key}=${value}`]);
  if (kind === 'label') return wanted.every((each) => pairs.includes(each));
  if (kind === 'name') return wanted.some((each) => [name, `/${name}`].some((own) => goRegexp(each).test(own)));
  if (kind === 'network') return wanted.some((each) => networks.includes(each));
  if (kind === 'status') return wanted.includes('running');
  throw new Error(`a run does not support the filter "${kind}" of docker_sd_configs`);
}
