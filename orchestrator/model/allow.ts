/** The manifest's `allow`: the hosts outside the system that a run may reach. Pure. */

import { isIP, isIPv6 } from 'node:net';
import { isLoopbackName } from './routes.ts';

/** A host, or one of its ports. A name is in lower case, and may begin with `*.`. An IPv6 address has no brackets. */
export interface Place {
  readonly host: string;
  readonly port?: number | undefined;
}

const ENTRY = /^(?:\[([\da-f:.]+)\]|((?:\*\.)?\w(?:[\w.-]*\w)?))(?::([1-9]\d{0,4}))?$/i;

/** Reads `pay.example.com`, `*.example.com`, `10.0.0.5:5432` or `[fd00::5]:443`. Returns undefined for any other text. */
export function placeOf(entry: string): Place | undefined {
  const [, inBrackets, host = inBrackets, port] = ENTRY.exec(isIPv6(entry) ? `[${entry}]` : entry) ?? [];
  if (host === undefined || Number(port) > 65_535 || (inBrackets !== undefined && !isIPv6(host))) return undefined;
  return { host: plainHost(host), port: port === undefined ? undefined : Number(port) };
}

export function placesOf(allow: readonly string[] = []): Place[] {
  return allow.flatMap((entry) => placeOf(entry) ?? []);
}

/** Gives all spellings of a host one form. An IPv4 address in the notation of IPv6 becomes IPv4. */
export function plainHost(written: string): string {
  const host = written.toLowerCase().replace(/^\[|[\].]$/g, '');
  if (!isIPv6(host)) return host;
  const short = URL.parse(`http://[${host}]`)?.hostname.slice(1, -1) ?? host;
  const [, high, low] = /^::ffff:(\w+):(\w+)$/.exec(short) ?? [];
  return low === undefined ? short : Buffer.from(high!.padStart(4, '0') + low.padStart(4, '0'), 'hex').join('.');
}

/** Whether one of the places covers the wanted one. Without a port, any port of its host will do. */
export function covers(places: readonly Place[], wanted: Place): boolean {
  return places.some(({ host, port = wanted.port }) => {
    const isHost = host.startsWith('*.') ? wanted.host.endsWith(host.slice(1)) : host === wanted.host;
    return isHost && port === (wanted.port ?? port);
  });
}

export function placeText({ host, port }: Place): string {
  return port === undefined ? host : `${hostInUrl(host)}:${port}`;
}

export function hostInUrl(host: string): string {
  return isIPv6(host) ? `[${host}]` : host;
}

/** Returns the line of the manifest that allows these places, too. An address or this machine may serve much else, so it keeps its port. */
function allowLine(allow: readonly string[] = [], wanted: readonly Place[]): string {
  const needsPort = (host: string) => isIP(host) !== 0 || isLoopbackName(host) || host.endsWith('.docker.internal');
  const added = wanted.map((place) => (needsPort(place.host) ? placeText(place) : place.host));
  return `allow: [${[...new Set([...allow, ...added])].map((entry) => `'${entry}'`).join(', ')}]`;
}

/** Tells the user how to allow places that the same sentence has just named. */
export function allowAdvice(allow: readonly string[] | undefined, wanted: readonly Place[]): string {
  return `if the test may use ${wanted.length > 1 ? 'them' : 'it'}, put \`${allowLine(allow, wanted)}\` in the manifest`;
}
