/** The addresses by which a script reaches the services of a Compose project or a chart, and what shows that its load arrived. */

export interface Route {
  /** A key of k6's option `hosts`: `api:3000`, or `*:8080` for any host name on that port. */
  readonly address: string;
  readonly service: string;
  /** The node that the address leads to; present only if the service has several replicas. */
  readonly node?: number;
}

/** How much a service took in, per second and over all its replicas. */
export interface ReceivedRate {
  readonly service: string;
  /** The bytes that its containers received, or the requests that its own metrics counted. */
  readonly unit: 'bytes' | 'requests';
  /** The rate under load, outside faults. */
  readonly loaded: number;
  /** The rate after the load, which scrapes, health checks and the service's own work cause. */
  readonly idle: number;
  /** The amount by which the idle rate may be wrong. */
  readonly noise: number;
}

export interface RoutesRecord {
  readonly all: readonly Route[];
  /** The services under test. One of them has to get load, whichever service the script calls. */
  readonly tested: readonly string[];
  /** The tested services to which each proxy leads. */
  readonly behind?: Readonly<Record<string, readonly string[]>>;
  /** Present if there are several, or if the script may call others. It lacks what could not be measured. */
  readonly intakes?: readonly ReceivedRate[];
}

/** The domains under which teams name the virtual hosts of their own machine. */
export const LOCAL_DOMAINS = ['localhost', 'test', 'local', 'docker.internal', 'localtest.me', 'lvh.me'];

const LOOPBACK = /^(localhost|.+\.localhost|(.+\.)?127(\.\d+){3}(\.(nip|sslip)\.io)?|0\.0\.0\.0|\[?::1?\]?)$/;
const DEPLOYED = /(^|[.-])(staging|stage|stg|prod|production|preprod|qa|uat|svc)\d*[.-]/;

export function isLoopbackName(host: string): boolean {
  return LOOPBACK.test(host);
}

/** Whether the name, such as `staging.shop.test`, says that it is a deployed system. */
export function isDeployedName(host: string): boolean {
  return DEPLOYED.test(host);
}

/** Whether a client means its own machine by this host name, as by `[::1]` or `shop.test`. */
export function isLocalName(host: string): boolean {
  if (isLoopbackName(host)) return true;
  return !isDeployedName(host) && LOCAL_DOMAINS.some((domain) => `.${host}`.endsWith(`.${domain}`));
}

export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/**
 * Reads a URL, or an address such as `api:3000` or gRPC's `dns:///api:3000`.
 * @param scheme gives the port of an address that has neither a scheme nor a port
 */
export function hostPortOf(address: string, scheme = 'http'): HostPort | undefined {
  const [, written = scheme, rest] = /^(?:(\w+):\/{2,3})?(.*)$/s.exec(address)!;
  const isSecure = /^(https|wss)$/i.test(written);
  const url = URL.parse(`${isSecure ? 'https' : 'http'}://${rest}`);
  if (url === null || !/^[\w.[\]:-]+$/.test(url.hostname)) return undefined;
  return hostPortOfUrl(url);
}

export function hostPortOfUrl({ hostname, port, protocol }: URL): HostPort {
  return { host: hostname, port: Number(port || (protocol === 'https:' ? 443 : 80)) };
}

/** Chooses among the keys of `hosts` as k6 does: the text itself, or else the longest pattern with `*` that fits it. */
export function matchingKey(keys: Iterable<string>, text: string): string | undefined {
  const fitting = [...keys].filter((key) => key === text || (key.startsWith('*') && text.endsWith(key.slice(1))));
  return fitting.includes(text) ? text : fitting.sort((a, b) => b.length - a.length)[0];
}

/** Returns the route that a request to this URL or gRPC address took. */
export function routeOf(routes: RoutesRecord | undefined, address: string): Route | undefined {
  const called = hostPortOf(address, 'https');
  if (routes === undefined || called === undefined) return undefined;
  const keys = routes.all.map((route) => route.address);
  const key = matchingKey(keys, `${called.host}:${called.port}`);
  return routes.all.find((route) => route.address === key);
}
