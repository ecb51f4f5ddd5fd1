/** Checks where the requests of the load went, and whether the nodes served them. */

import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { nodeFinder } from '../../model/node_finder.ts';
import type { RunRecord } from '../../model/record.ts';
import { totalOf } from '../../programs/k6/summary.ts';
import type { Outcome, Protocol, Requests, Traffic } from '../traffic.ts';
import { type Load, missing, type RawFinding, shown } from './inputs.ts';

export const NOUNS: Readonly<Record<Protocol, string>> = {
  HTTP: 'HTTP request',
  gRPC: 'gRPC call',
  WebSocket: 'WebSocket connection',
};

/**
 * The most requests to other servers for each request to a node. A script may make one, for example to get a token; the
 * rest allows for iterations that were cut short.
 */
const ELSEWHERE_MAX = 1.2;
/**
 * Prometheus may lack this share of k6's requests, plus `UNPUSHED_FEW`: k6 skips a sample that falls into the same
 * millisecond as the previous one.
 */
const UNPUSHED_MAX = 0.05;
const UNPUSHED_FEW = 10;
const PLACES_SHOWN = 4;

const USE_TARGETS =
  'let the script use the addresses in `JSON.parse(__ENV.GAMEDAY_LOAD).targets`, or list a proxy in front of the nodes in `load.via`';
const USE_PROJECT = "let the script use a port that the Compose file publishes, or a service's name and port";

/** The number of redirects that k6 follows for one request. */
const REDIRECTS_MAX = 10;

export function sum<Field extends string = 'all'>(
  rows: readonly Readonly<Record<NoInfer<Field>, number>>[],
  field = 'all' as Field,
): number {
  return rows.reduce((total, row) => total + row[field], 0);
}

/** The served requests. A redirect that `nodeResponses` has kept is the response that the script wanted, so it counts. */
export function served(rows: readonly Requests[]): Requests[] {
  return rows.filter(({ outcome }) => outcome === 'served' || outcome === 'redirect');
}

function atNodes(record: RunRecord, { requests }: Traffic): Requests[] {
  const nodeAt = nodeFinder(record);
  return requests.filter(({ address }) => address !== undefined && nodeAt(address) !== undefined);
}

/**
 * The responses for which the nodes are responsible. k6 counts a redirect that it follows as a separate request. In
 * that case only the final response counts, and its failure counts against the nodes, whichever server sent it.
 */
export function nodeResponses(record: RunRecord, traffic: Traffic): Requests[] {
  const own = new Set(atNodes(record, traffic));
  const redirects = sum([...own].filter(({ outcome }) => outcome === 'redirect'));
  const final = traffic.requests.filter(({ outcome }) => outcome !== 'redirect');
  const http = final.filter(({ protocol }) => protocol === 'HTTP');
  if (redirects === 0 || sum(http) * REDIRECTS_MAX < redirects) return [...own];
  return final.filter((row) => own.has(row) || (row.protocol === 'HTTP' && row.outcome !== 'served'));
}

/** Formats counts by destination: `node 0 (600) and node 1 (598)`. */
export function placesText(counts: Iterable<readonly [place: string, count: number]>): string {
  const sorted = [...counts]
    .filter(([, count]) => count > 0)
    .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  if (sorted.length === 1) return sorted[0]![0];
  const listed = sorted.slice(0, PLACES_SHOWN).map(([place, count]) => `${place} (${count.toLocaleString('en')})`);
  return listText(sorted.length > PLACES_SHOWN ? [...listed, `${sorted.length - PLACES_SHOWN} more`] : listed);
}

function destinationsText(
  rows: readonly Requests[],
  nameOf = (address: string): string | undefined => address,
): string {
  const byPlace = Map.groupBy(rows, ({ address }) => nameOf(address!)!);
  return placesText([...byPlace].map(([place, some]) => [place, sum(some)] as const));
}

/** Findings about requests that went to no node. Requests without a recorded address are left to the caller. */
export function addressFindings(record: RunRecord, traffic: Traffic): RawFinding[] {
  const known = traffic.requests.filter(({ address }) => address !== undefined);
  const own = new Set(atNodes(record, traffic));
  const elsewhere = known.filter((row) => !own.has(row));
  if (elsewhere.length === 0) return [];
  const where = destinationsText(elsewhere);
  const next = record.routes === undefined ? USE_TARGETS : USE_PROJECT;
  if (own.size === 0) return [missing(`no request reached a node: all ${sum(known)} went to ${where}; ${next}`)];
  if (sum(elsewhere) > sum([...own]) * ELSEWHERE_MAX)
    return [missing(`${sum(elsewhere)} of ${sum(known)} requests went to ${where}, which is not a node: ${next}`)];
  const misdirected = [...Map.groupBy(known, ({ scenario }) => scenario)].filter(
    ([, rows]) => !rows.some((row) => own.has(row)),
  );
  if (misdirected.length === 0)
    return [shown(`${counted(sum(elsewhere), 'request')} went to ${where}, which is not a node`)];
  return misdirected.map(([scenario, rows]) =>
    missing(`no request of k6's scenario "${scenario}" reached a node: all went to ${destinationsText(rows)}; ${next}`),
  );
}

/** Findings for a script without Gameday's library: one for each protocol, plus any missing evidence. */
export function requestFindings(record: RunRecord, load: Load): RawFinding[] {
  const { traffic } = load;
  const unknown = traffic.requests.filter(({ address, outcome }) => address === undefined || outcome === 'unknown');
  // Older versions, whose records have no `segmentEnds`, did not tag named requests.
  const next =
    record.load!.segmentEnds === undefined
      ? 'run it again with this version'
      : "keep `url`, `status` and `group` in the script's `systemTags`";
  const untagged = `k6 did not record the address or the status of ${counted(sum(unknown), 'request')}: ${next}`;
  const answers = nodeResponses(record, traffic);
  const byProtocol = Map.groupBy(atNodes(record, traffic), ({ protocol }) => protocol);
  return [
    ...[...byProtocol].map(([protocol, rows]) => protocolFinding(record, protocol, rows, answers)),
    ...(unknown.length > 0 ? [missing(untagged)] : []),
    ...addressFindings(record, traffic),
    ...unpushed(load),
  ];
}

function protocolFinding(
  record: RunRecord,
  protocol: Protocol,
  rows: readonly Requests[],
  answers: readonly Requests[],
): RawFinding {
  const what = `${counted(sum(rows), NOUNS[protocol])} to ${destinationsText(rows, nodeFinder(record))}`;
  const count = sum(served(rows.filter((row) => answers.includes(row))));
  if (count === sum(rows)) return shown(`${what}: all served`);
  const having = (wanted: Outcome) => sum(rows.filter(({ outcome }) => outcome === wanted));
  const redirected = sum(served(rows)) - count;
  const parts = Object.entries({
    served: count,
    redirected,
    rejected: having('rejected'),
    failed: having('error'),
    'never answered': having('unanswered'),
  });
  const outcomes = parts.flatMap(([word, some]) => (some > 0 ? `${some.toLocaleString('en')} ${word}` : [])).join(', ');
  if (count > 0) return shown(`${what}: ${outcomes}`);
  let next = 'see the logs of the nodes and of k6';
  if (redirected > 0 && having('error') + having('rejected') === 0)
    next = 'if the redirect is the expected response, set `maxRedirects: 0`';
  else if (protocol === 'HTTP' && having('error') + having('unanswered') === 0)
    next = 'if their status is expected, say so with `http.expectedStatuses`';
  return missing(`none of the ${what} succeeded (${outcomes}): ${next}`);
}

/** Reports HTTP requests that are missing from Prometheus. k6 does not retry a failed push. */
export function unpushed({ summary, traffic }: Load): RawFinding[] {
  const made = totalOf(summary, 'http_reqs');
  const stored = sum(traffic.requests.filter(({ protocol }) => protocol === 'HTTP')) + sum(traffic.outsideLoad);
  if (made - stored <= made * UNPUSHED_MAX + UNPUSHED_FEW) return [];
  const next = "see k6's log; if the URLs contain ids, give the requests a `name` tag";
  return [missing(`Prometheus has only ${stored} of k6's ${made} HTTP requests, so the rest is unknown: ${next}`)];
}
