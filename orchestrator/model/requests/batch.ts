/** The entries of the record of a load. They are the same for every script and backend. All times are epoch milliseconds. */
import { ADDRESS_TAG, OUTSIDE_LOAD, type Tags } from '../traffic.ts';
import type { RequestTally } from './tally.ts';

/** k6's metric that times the requests of each protocol. For a WebSocket that is its handshake. */
export const TIMED_BY = { http: 'http_req_duration', grpc: 'grpc_req_duration', ws: 'ws_connecting' } as const;
export type Protocol = keyof typeof TIMED_BY;
export const PROTOCOLS = Object.keys(TIMED_BY) as Protocol[];

/**
 * An `operation` of Gameday's k6 library makes one `attempt` or more. `dropped` are the iterations that k6 did not start, and
 * `users` is the number of virtual users that are in an iteration. `waiting` counts how many more HTTP requests began than ended.
 */
export type Kind = Protocol | 'operation' | 'attempt' | 'check' | 'iteration' | 'dropped' | 'users' | 'waiting';

/** Requests of one kind and with the same tags. The first one ended at `from`, and the last one at `to`. */
export interface Batch<Of extends Kind = Kind> {
  readonly kind: Of;
  readonly tags: Tags;
  /** When the earliest one began. */
  readonly startedAt: number;
  readonly from: number;
  readonly to: number;
  readonly tally: RequestTally;
  /** Set if it comes from the sums that k6 pushes. `startedAt`, `from` and the counts of a check are then estimates. */
  readonly isPushed?: true | undefined;
}

export type TakeBatch = (batch: Batch) => void;

export const PUSH_MS = 1000;

export function isRequest(batch: Batch): batch is Batch<Protocol> {
  return batch.kind in TIMED_BY;
}

/** The figures of a load count the first of these that it has. */
export const COUNTED = ['operations', 'requests', 'iterations'] as const;
export type Counted = (typeof COUNTED)[number];

export function countedAs(batch: Batch): Counted | undefined {
  if (isOutsideLoad(batch.tags)) return undefined;
  if (isRequest(batch)) return 'requests';
  return batch.kind === 'operation' || batch.kind === 'iteration' ? `${batch.kind}s` : undefined;
}

/** Whether these are the tags of a request, an operation or an attempt that was not served. */
export function hasFailed(kind: Kind, { status, expected_response: expected, outcome }: Tags): boolean {
  if (kind === 'http') return status === '0' || (expected ? expected !== 'true' : /^[45]/.test(status ?? ''));
  if (kind === 'grpc') return (status ?? '0') !== '0';
  if (kind === 'ws') return status !== '101';
  return (kind === 'operation' || kind === 'attempt') && outcome !== 'ok';
}

/**
 * Whether a failed request got an answer about its data, which may be right: 404, 409, 410 or 422, or gRPC's INVALID_ARGUMENT,
 * NOT_FOUND, ALREADY_EXISTS, FAILED_PRECONDITION, ABORTED or OUT_OF_RANGE.
 */
export function isAboutData(kind: Kind, { status = '' }: Tags): boolean {
  return (kind === 'grpc' ? /^(3|5|6|9|10|11)$/ : /^4(04|09|10|22)$/).test(status);
}

/** Whether a failed request reached no server that could take it: it got no answer, 502, 503 or 504, or gRPC's UNAVAILABLE. */
export function isDropped(kind: Kind, { status = '' }: Tags): boolean {
  return (kind === 'grpc' ? /^14$/ : /^(0|50[234])$/).test(status);
}

/** Whether the tags are those of setup() or teardown(). A group that the script itself names "setup" has a scenario. */
export function isOutsideLoad({ [ADDRESS_TAG]: address, group = '', scenario }: Tags): boolean {
  return address === OUTSIDE_LOAD || (scenario === undefined && /^::(setup|teardown)(::|$)/.test(group));
}

/** Whether the requests failed with a status that the script names, and so may provoke. */
export function isRejected({ tags, tally }: Batch, namedStatuses: readonly number[] = []): boolean {
  return tally.failed > 0 && namedStatuses.includes(Number(tags.status));
}

/** Names what a batch counts, for a sentence: `GET /items/#`, `writes`, `shard b` or `the checks "has items"`. */
export function nameOf({ kind, tags }: Batch): string {
  const { method = '', url = '', name = url, operation = 'operation', shard, check } = tags;
  if (kind === 'check') return `the checks "${check}"`;
  if (kind === 'operation') return shard === undefined ? `${operation}s` : `shard ${shard}`;
  const path = name.replace(/^\w+:\/\/[^/]*|^\$\{\}(?=\/)|\?.*/g, '').replace(/(?<=\/)([^/]*\d[^/]*|\$\{\})/g, '#');
  return `${method} ${path}`.trim();
}
