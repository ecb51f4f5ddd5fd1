/** Chooses, in a team's Compose project, the nodes and the files of its Prometheus. */

import { existsSync, statSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { globSync } from 'tinyglobby';
import { placeAt } from '../inputs/compose/hosts.ts';
import type { ComposeProject, Service } from '../inputs/compose/project.ts';
import { isProxy } from '../inputs/compose/roles.ts';
import { PrometheusContainer } from '../inputs/compose/scrape_container.ts';
import { readRulePatterns } from '../inputs/compose/scrape_file.ts';
import { type Endpoint, mainPort, runsK6 } from '../inputs/compose/services.ts';
import { type Entry, ownServices } from './entry_choice.ts';
import { readOrEmpty } from './repository.ts';

const PROXY_FILES = '**/{*.{conf,cfg,template,vcl,yaml,yml},Caddyfile}';
/** Matches a comment, and a line that passes requests on in another protocol than HTTP. */
const NO_UPSTREAM = /#.*|.*(fastcgi|uwsgi).*/g;
const FASTCGI_PORT = 9000;

/**
 * Chooses the nodes: the team's own services that take the load or that its Prometheus scrapes. A proxy is a node only
 * if no service is known to be behind it.
 * @param called the other services that the script calls
 */
export function chooseNodes(
  project: ComposeProject,
  entry: Endpoint,
  called: readonly Endpoint[],
  scraped: readonly Endpoint[],
): Endpoint[] {
  const { services } = project;
  // A gateway that the team builds is a proxy, and one of its own services, too.
  const onlyPassesOn = (name: string) =>
    isProxy(name, services[name]!) && !(name.includes('gateway') && services[name]!.build !== undefined);
  const own = ownServices(project).filter((name) => !onlyPassesOn(name));
  const isOwn = ({ service }: Endpoint) => own.includes(service);
  const behind = onlyPassesOn(entry.service) ? upstreams(project, services[entry.service]!).filter(isOwn) : [];
  const watched = scraped.filter(isOwn).map(({ service, port }) => ({
    service,
    port: behind.find((each) => each.service === service)?.port ?? mainPort(services[service]!) ?? port,
  }));
  const isBehindWatched = watched.some(({ service }) => behind.some((each) => each.service === service));
  const all = [
    ...(onlyPassesOn(entry.service) && watched.length + behind.length > 0 ? [] : [entry]),
    ...(isBehindWatched ? [] : behind),
    ...(watched.length > 0 ? watched : called.filter(isOwn)),
  ];
  return all.filter((one) => all.find(({ service }) => service === one.service) === one);
}

/** Returns the services that the proxy's configuration names, or else those that it depends on. */
function upstreams(project: ComposeProject, proxy: Service): Endpoint[] {
  const mounts = (proxy.volumes ?? []).filter(
    ({ type, target }) => type === 'bind' && /\/(etc|conf\w*)\b/.test(target),
  );
  const files = mounts.flatMap(({ source = '' }) =>
    statSync(source, { throwIfNoEntry: false })?.isDirectory()
      ? globSync(PROXY_FILES, { cwd: source, deep: 2, absolute: true }).sort()
      : [source],
  );
  const text = files.map(readOrEmpty).join('\n');
  const addresses = text.replaceAll(NO_UPSTREAM, '').match(/\b[a-z][\w.-]*:\d+\b/gi) ?? [];
  const named = addresses.flatMap((address) => placeAt({ project }, address) ?? []);
  const needed = Object.keys(proxy.depends_on ?? {}).flatMap((service) => {
    const port = mainPort(project.services[service] ?? {});
    return port === undefined ? [] : [{ service, port }];
  });
  // A node has to answer HTTP, which PHP-FPM does not.
  const speaksHttp = ({ service, port }: Endpoint) =>
    port !== FASTCGI_PORT || !(text.includes('fastcgi') || /php|fpm/.test(service));
  return (named.length > 0 ? named : needed).filter(speaksHttp);
}

/** Returns a name such as `api`, with the port and the path if the Compose file does not imply them. */
export function endpointWord({ services }: ComposeProject, { service, port, path }: Entry): string {
  return `${service}${mainPort(services[service]!) === port ? '' : `:${port}`}${path}`;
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
  const container = new PrometheusContainer(project);
  const file = container.hostPath(container.configuration);
  return file !== undefined && existsSync(file) ? file : undefined;
}

/** Returns the rule files that the project's Prometheus loads. Throws USAGE. */
export function mountedRules(project: ComposeProject): string[] {
  const container = new PrometheusContainer(project);
  const configuration = mountedConfiguration(project);
  const paths =
    configuration === undefined ? [] : readRulePatterns(configuration).flatMap((each) => container.glob(each));
  const files = paths.flatMap((path) => container.hostPath(path) ?? []);
  return [...new Set(files)].filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile()).sort();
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
