/** Redirects the exporters of a process or a container to the run, by the variables that their SDKs read. */

import { listText } from '../../../basics/list_text.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { type HostPort, hostPortOf } from '../../model/routes.ts';

export type Variables = Readonly<Record<string, string | null | undefined>>;

export interface RedirectOptions {
  /** The URL of the run's receiver, as the program reaches it. */
  readonly receiverUrl: string;
  /**
   * Whether an exporter keeps its address, such as that of the team's collector. By default none does.
   * @param isTaken whether the receiver takes the exporter's protocol
   */
  readonly stays?: (address: HostPort, isTaken: boolean) => boolean;
}

export interface RedirectedVariables {
  /** The variables to set. */
  readonly variables: Record<string, string>;
  /** The variables to remove. They name files, and Java's SDK takes an empty name for a file that is missing. */
  readonly unset?: string[] | undefined;
  /** Sentences without a subject that say what was changed, such as `sends nothing to …`. They hold no secret. */
  readonly notes: string[];
  /** Sentences of the same form that say what could not be redirected. */
  readonly warnings: string[];
}

/** A variable, or an option in one, such as `-Dotel.exporter.otlp.endpoint=…` in `JAVA_TOOL_OPTIONS`. */
interface Setting {
  readonly name: string;
  /** The name in the form of a variable. */
  readonly key: string;
  readonly value: string;
}

/** Where a program sends its metrics at home. */
export interface MetricsExporter {
  readonly address: HostPort;
  readonly url: string;
  /** OTLP over gRPC or HTTP, or remote write. */
  readonly protocol: 'grpc' | 'http' | 'write';
  /** The name of the setting, if the program appends no path to it. */
  readonly wholeIn?: string | undefined;
}

/** The address of an exporter within a text. */
interface WrittenAddress extends Setting {
  readonly address: HostPort;
  /** The index of its first character. */
  readonly place: number;
}

export const EXPORT_INTERVAL_MS = 1000;
export const OTLP_PORTS = [4317, 4318];

const ENDPOINT = 'OTEL_EXPORTER_OTLP_ENDPOINT';
export const DEFAULT_ENDPOINT = { host: 'localhost', port: 4318 };
const OPTION = /(?<=(?:^|[\s"'])(?:-D|--))([\w.-]+)=([^\s"']+)/g;
/** Matches the standard names, those of Spring and Quarkus, and a team's own, such as `OTLP_URL`. */
const TAKEN_NAME = /(^|_)(OTLP|OTEL|OPEN_?TELEMETRY|REMOTE_?WRITE)_(.*_)?(ENDPOINT|UR[LI]|ADDR(ESS)?)$/;
const TAKEN_URL = /^https?:\/\/\S+(\/v1\/traces|\/otlp(\/v1\/\w+)?|\/api\/v1\/write|\/api\/prom\/push)\/?$/;
/** A service for notifications has such paths, too, so they count only beside one of `METRICS_WORD`. */
const PUSH_URL = /^https?:\/\/\S+\/api\/v1\/(push|receive)\/?$/;
const METRICS_WORD = /metric|prometheus|mimir|cortex|thanos|loki|remote.?write/i;
/** Matches what comes before the address of an exporter in code, such as `new OTLPTraceExporter({ url: '`, or in YAML. */
const BEFORE_ADDRESS = /(otlp\w*(exporter\b[^;)]*|\.with|:\s+)(endpoint|url)+|otlp\w*exporter)["']?[\s:=(]+["'`]?$/i;
const ABOUT_EXPORTS = /otlp|(?<![a-z])otel|opentelemetry|remote.?write/i;
/** Matches the names of addresses at which a program listens, and the values of switches. */
const NO_DESTINATION = /(^|_)(LISTEN|BIND|EXPORTER_PROMETHEUS)_.*=|=(true|false|yes|no|on|off|none|\d+)$/i;
/** Matches the addresses of exporters whose protocols the receiver does not take. */
const OTHER_NAME =
  /(ZIPKIN|JAEGER)_(.*_)?(ENDPOINT|BASE_?URL|AGENT_HOST)$|(SENTRY|UPTRACE)_DSN$|^ELASTIC_APM_SERVER_URL$|^DD_(AGENT_HOST|TRACE_AGENT_URL)$|PUSH_?GATEWAY(_(BASE_?)?URL|_ADDRESS)?$/;
/** Matches a URL, or a host with a port, within a text. */
const ADDRESS = /https?:\/\/(?:\$\{[^{}\s]*\}|[^\s"'`,;<>(){}])+|(?<![\w./@:-])\w[\w.-]{0,252}:\d+(?![\w/])/g;
const HEADERS = /OTLP_(.*_)?HEADERS(_.+)?$/;
/** With one of these files, Go's SDK uses TLS whatever the address is. */
const TLS_FILE = /OTLP_(.*_)?(CERTIFICATE|CLIENT_KEY)$/;
const INTERVAL = /^OTEL_(METRIC_EXPORT_(INTERVAL|TIMEOUT)|BSP_SCHEDULE_DELAY)$/;
const CONFIGURATION_FILE = /^OTEL_(EXPERIMENTAL_CONFIG|CONFIG|JAVAAGENT_CONFIGURATION)_FILE$/;
const MICROMETER_STEP = 'MANAGEMENT_OTLP_METRICS_EXPORT_STEP';
const MICROMETER_WINDOW = 'MANAGEMENT_METRICS_DISTRIBUTION_EXPIRY_ALL';
/** These frameworks have their own variable for the interval. */
const FRAMEWORKS = [
  [/^(SPRING|MANAGEMENT)_/, MICROMETER_STEP],
  [/^QUARKUS_/, 'QUARKUS_OTEL_METRIC_EXPORT_INTERVAL'],
] as const;

/** Returns what to change in an environment, so that its exporters send to the run, and soon. */
export function redirectVariables(
  environment: Variables,
  { receiverUrl, stays = () => false }: RedirectOptions,
): RedirectedVariables {
  const settings = settingsIn(environment);
  const exporters = exportersAmong(settings);
  const redirected = exporters.filter(({ address, isTaken }) => !stays(address, isTaken));
  const [taken, dropped] = [redirected.filter(({ isTaken }) => isTaken), redirected.filter(({ isTaken }) => !isTaken)];
  const isAllRedirected = taken.length > 0 && exporters.every((each) => !each.isTaken || redirected.includes(each));
  const newValue = ({ name, key, value }: Setting): string | undefined => {
    const exporter = redirected.find((each) => each.name === name && each.value === value);
    if (exporter !== undefined) return redirectedAddress(exporter, receiverUrl);
    if (INTERVAL.test(key)) return Number(value) <= EXPORT_INTERVAL_MS ? undefined : String(EXPORT_INTERVAL_MS);
    if (!isAllRedirected) return undefined;
    // Some vendors ask for deltas. Those for the team's Prometheus stay, so that the run stores or drops them as that does.
    if (key.endsWith('_TEMPORALITY_PREFERENCE'))
      return taken.some((each) => each.value.includes('/api/v1/otlp')) ? undefined : 'cumulative';
    if (/OTLP_(.*_)?INSECURE$/.test(key)) return 'true';
    return HEADERS.test(key) ? '' : undefined;
  };
  const variables = {
    ...changed(environment, newValue),
    ...intervals(environment),
    ...(!environment[ENDPOINT] && !stays(DEFAULT_ENDPOINT, true) && { [ENDPOINT]: receiverUrl }),
    ...(taken.length > 0 && pastProxy(environment, receiverUrl)),
    // Without a scheme, gRPC would use TLS.
    ...(isAllRedirected &&
      taken.some(({ value }) => !value.includes('://')) && { OTEL_EXPORTER_OTLP_INSECURE: 'true' }),
  };
  const places = (all: typeof redirected) => listText(all.map(({ name, address }) => `${address.host} (${name})`));
  const notes = [
    taken.length > 0 && `sends its telemetry to the run instead of ${places(taken)}`,
    dropped.length > 0 && `sends nothing to ${places(dropped)}`,
  ].filter((note) => note !== false);
  const warnings = settings
    .filter(({ key }) => CONFIGURATION_FILE.test(key))
    .map(
      ({ name }) => `may export according to the file in ${name}, which Gameday does not change: unset it for the run`,
    );
  const files = Object.keys(environment).filter((name) => isAllRedirected && TLS_FILE.test(name));
  return { variables, unset: files.length > 0 ? files : undefined, notes, warnings };
}

/** Lists the addresses in a file or in a word of a command whose name, path or port is that of OTLP or remote write. */
function writtenAddresses(text: string): WrittenAddress[] {
  const [isAboutExports, isAboutMetrics] = [ABOUT_EXPORTS.test(text), METRICS_WORD.test(text)];
  const uncommented = text.replaceAll(/^[ \t]*(#|\/\/).*/gm, (line) => ' '.repeat(line.length));
  return [...uncommented.matchAll(ADDRESS)].flatMap(({ 0: value, index: place }) => {
    const address = hostPortOf(value);
    if (address === undefined) return [];
    const before = uncommented.slice(Math.max(0, place - 200), place);
    const named = setting(/(?<![\w.-])([\w.-]+)["']?[ :=]+["'`]?$/.exec(before)?.[1] ?? '', value);
    const isExporter =
      OTLP_PORTS.includes(address.port) ||
      TAKEN_URL.test(value) ||
      TAKEN_NAME.test(named.key) ||
      BEFORE_ADDRESS.test(before) ||
      (isAboutExports && /\/v1\/(metrics|logs)$/.test(value)) ||
      (PUSH_URL.test(value) && isAboutMetrics && (isAboutExports || METRICS_WORD.test(before + value)));
    return isExporter && !NO_DESTINATION.test(`${named.key}=${value}`) ? { ...named, address, place } : [];
  });
}

/** Returns the text with the run in place of these addresses, and the hosts that it no longer names. */
export function redirectText(text: string, { receiverUrl, stays = () => false }: RedirectOptions) {
  const redirected = writtenAddresses(text).filter(({ address }) => !stays(address, true));
  const redirectOne = (rest: string, each: WrittenAddress) => {
    const address = redirectedAddress({ ...each, isTaken: !each.value.includes('/loki/') }, receiverUrl);
    return rest.slice(0, each.place) + address + rest.slice(each.place + each.value.length);
  };
  return {
    text: redirected.reduceRight(redirectOne, text),
    hosts: [...new Set(redirected.map(({ address }) => address.host))],
  };
}

/** The SDKs export once a minute unless they are told another interval. */
export function intervalAtHomeMs(environment: Variables): number {
  const own = FRAMEWORKS.map(([, name]) => environment[name]).find(Boolean) ?? '';
  const duration = own.toLowerCase().replace(/^pt/, '');
  return parsePrometheusDuration(duration) || Number(own || environment.OTEL_METRIC_EXPORT_INTERVAL) || 60_000;
}

/**
 * Lists where a program sends metrics. An SDK's address for metrics takes the place of its general one.
 * @param texts its variables, its command and its files
 */
export function metricsExporters(
  environment: Variables,
  texts = Object.entries(environment).map(([name, value]) => `${name}=${value}`),
): MetricsExporter[] {
  const all = texts.flatMap(writtenAddresses).filter(({ value }) => !value.includes('/loki/'));
  const isGeneralUsed = !all.some((each) => signalOf(each) === 'metrics');
  const isOff = choosesOtlpMetrics(environment) === false;
  const isGrpc =
    (environment.OTEL_EXPORTER_OTLP_METRICS_PROTOCOL ?? environment.OTEL_EXPORTER_OTLP_PROTOCOL) === 'grpc';
  return all.flatMap((each) => {
    const { key, value: url, address } = each;
    const isOfSdk = key.startsWith('OTEL_');
    const signal = signalOf(each) ?? (isOfSdk && !isGeneralUsed ? 'others' : 'metrics');
    if (signal !== 'metrics' || (isOfSdk && isOff)) return [];
    const protocol = isRemoteWrite(each) ? 'write' : isOfSdk && isGrpc ? 'grpc' : 'http';
    return { address, url, protocol, wholeIn: /^(OTEL_EXPORTER|MANAGEMENT)_OTLP_METRICS_/.test(key) ? key : undefined };
  });
}

/** Whether only the traces have an address. An SDK then sends its metrics to `localhost`. */
export function sendsOnlyTraces(environment: Variables): boolean {
  const exporters = exportersAmong(settingsIn(environment)).filter(({ isTaken }) => isTaken);
  return exporters.length > 0 && exporters.every((each) => signalOf(each) === 'traces');
}

/** Whether the environment shows that the program pushes metrics. */
export function exportsMetrics(environment: Variables): boolean {
  const isExporter = (each: Setting & { isTaken: boolean }) =>
    each.isTaken && ['metrics', undefined].includes(signalOf(each));
  return choosesOtlpMetrics(environment) ?? exportersAmong(settingsIn(environment)).some(isExporter);
}

/** Whether the environment turns an SDK's OTLP exporter of metrics on or off; undefined if it does neither. */
function choosesOtlpMetrics(environment: Variables): boolean | undefined {
  const settings = settingsIn(environment);
  const settingOf = (wanted: string) => settings.findLast(({ key }) => key === wanted)?.value.toLowerCase();
  if (settingOf('OTEL_SDK_DISABLED') === 'true') return false;
  return settingOf('OTEL_METRICS_EXPORTER')?.includes('otlp');
}

function settingsIn(environment: Variables): Setting[] {
  return Object.entries(environment).flatMap(([name, value]) => {
    if (!value) return [];
    const options = [...value.matchAll(OPTION)].map(([, option, text]) => setting(option!, text!));
    return options.length > 0 ? options : [setting(name, value)];
  });
}

function setting(name: string, value: string): Setting {
  return { name, key: name.replaceAll(/[._-]+|(?<=[a-z])(?=[A-Z])/g, '_').toUpperCase(), value };
}

function exportersAmong(settings: readonly Setting[]) {
  return settings.flatMap((each) => {
    const isOther = OTHER_NAME.test(each.key) || each.value.includes('/loki/api/v1/push');
    const whole = `${each.key}=${each.value}`;
    const isPush = PUSH_URL.test(each.value) && METRICS_WORD.test(whole);
    const isExporter = isOther || isPush || TAKEN_NAME.test(each.key) || TAKEN_URL.test(each.value);
    const address = isExporter && !NO_DESTINATION.test(whole) ? hostPortOf(each.value.trim()) : undefined;
    return address === undefined ? [] : { ...each, address, isTaken: !isOther };
  });
}

/** Returns the variables in which a setting gets another value. */
function changed(environment: Variables, newValue: (setting: Setting) => string | undefined): Record<string, string> {
  const entries = Object.entries(environment).flatMap(([name, value]) => {
    if (!value) return [];
    const inOption = (_: string, option: string, text: string) =>
      `${option}=${newValue(setting(option, text)) ?? text}`;
    const now = value.search(OPTION) < 0 ? newValue(setting(name, value)) : value.replaceAll(OPTION, inOption);
    return now === undefined || now === value ? [] : [[name, now] as const];
  });
  return Object.fromEntries(entries);
}

/** Returns the intervals that the environment leaves to the SDK. Node's refuses a timeout that is longer than the interval. */
function intervals(environment: Variables): Record<string, string> {
  const names = Object.keys(environment);
  const shortest = (name: string) => Math.min(Number(environment[name]) || Infinity, EXPORT_INTERVAL_MS);
  const interval = shortest('OTEL_METRIC_EXPORT_INTERVAL');
  const wanted = [
    ['OTEL_METRIC_EXPORT_INTERVAL', String(interval)],
    ['OTEL_METRIC_EXPORT_TIMEOUT', String(Math.min(interval, shortest('OTEL_METRIC_EXPORT_TIMEOUT')))],
    ['OTEL_BSP_SCHEDULE_DELAY', String(shortest('OTEL_BSP_SCHEDULE_DELAY'))],
    ...FRAMEWORKS.filter(([sign]) => names.some((name) => sign.test(name))).map(([, name]) => [name, '1s'] as const),
  ] as const;
  const changes = Object.fromEntries(wanted.filter(([name, value]) => environment[name] !== value));
  // Micrometer's step is also the window of its maxima and percentiles, unless that has a value of its own.
  if (MICROMETER_STEP in changes && !environment[MICROMETER_WINDOW])
    changes[MICROMETER_WINDOW] = environment[MICROMETER_STEP] || '1m';
  return changes;
}

function pastProxy(environment: Variables, receiverUrl: string): Record<string, string> {
  const names = ['NO_PROXY', 'no_proxy'].filter((name) => environment[name] && environment[name] !== '*');
  return Object.fromEntries(names.map((name) => [name, `${environment[name]},${new URL(receiverUrl).hostname}`]));
}

function signalOf({ key, value }: Setting): string | undefined {
  const word = /\/v1\/(trace|metric|log)s\/?$/.exec(value)?.[1] ?? /_(TRAC|METRIC|LOG)(E?S|G?ING)_/.exec(key)?.[1];
  return word && { t: 'traces', m: 'metrics', l: 'logs' }[word[0]!.toLowerCase()];
}

function isRemoteWrite({ key, value }: Setting): boolean {
  return /REMOTE_?WRITE/.test(key) || /[^/]\/(write|push|receive)\/?$/.test(value.trim());
}

/** The new address has the form of the old one: gRPC takes no path, and some programs no scheme. */
function redirectedAddress(exporter: Setting & { readonly isTaken: boolean }, receiverUrl: string): string {
  const { key, value, isTaken } = exporter;
  const { host, hostname } = new URL(receiverUrl);
  if (key.endsWith('_HOST')) return hostname;
  const [, scheme, user = '', path = ''] = /^(\w+:\/{2,3})?([^/]*@)?[^/]*(.*)$/s.exec(value.trim())!;
  const origin = (credentials = '') => `${scheme === undefined ? '' : 'http://'}${credentials}${host}`;
  // A DSN is not valid without its key and its path.
  if (!isTaken) return `${origin(user)}${path}`;
  if (path.length <= 1) return origin();
  if (isRemoteWrite(exporter)) return `${origin()}/api/v1/write`;
  const signal = signalOf(exporter);
  return signal === undefined ? origin() : `${origin()}/v1/${signal}`;
}
