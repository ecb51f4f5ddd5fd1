/**
 * One client operation: attempts at several nodes until one succeeds, the request is refused for good, or the deadline passes.
 * Pure: time, sleeping, randomness and the request itself are given, so that it is tested without k6.
 */
import { type Later, runBlocking, type Steps, waitFor } from './steps.ts';
import { type TracedAttempt, type Tracer, traceparentOf } from './tracing.ts';

/** The result of one attempt. `status` 0 means no response, and `errorCode` is k6's reason. */
export interface Reply {
  readonly status: number;
  readonly errorCode: number;
  /** How long the attempt took, in fractions of a millisecond: k6's clock for scripts has whole ones only. */
  readonly seconds: number;
  /** The node says that the request has not been and will not be executed. */
  readonly definite?: boolean;
  /** The request went to no node, since the client or the bridge had none to send it to. */
  readonly isUnsent?: boolean;
  /** k6 has sent the request again by itself. The reply is about the second copy; the first may have been executed. */
  readonly isResent?: boolean;
  /** What the driver said, if a call through the bridge failed. */
  readonly error?: string | undefined;
  /** The node that got the request, if the bridge has chosen it; -1 if that is not known. */
  readonly node?: number | undefined;
}

/**
 * - `ok`: 2xx.
 * - `refused`: no connection; the request was never sent.
 * - `timeout`: no answer in time; whether it was executed is unknown.
 * - `broken`: the connection ended before the answer; unknown too.
 * - `unavailable`: the node says that it cannot serve now (5xx, 408, 421, 425, 429), or the driver's call failed.
 * - `rejected`: any other answer; asking again would not help.
 */
export type AttemptOutcome = 'ok' | 'refused' | 'timeout' | 'broken' | 'unavailable' | 'rejected';

/** All of them, so that a counter can be initialised. */
export const ATTEMPT_OUTCOMES: readonly AttemptOutcome[] = [
  'ok',
  'refused',
  'timeout',
  'broken',
  'unavailable',
  'rejected',
];

/** k6's error codes: https://grafana.com/docs/k6/latest/javascript-api/error-codes/ */
const K6_REQUEST_TIMEOUT = 1050;
const K6_DIAL_FIRST = 1210;
const K6_DIAL_LAST = 1219;

export function hasFailedToDial(errorCode: number): boolean {
  return errorCode >= K6_DIAL_FIRST && errorCode <= K6_DIAL_LAST;
}

export function attemptOutcome(reply: Reply): AttemptOutcome {
  const { status, errorCode } = reply;
  if (status === 0) {
    if (errorCode === K6_REQUEST_TIMEOUT) return 'timeout';
    return hasFailedToDial(errorCode) && reply.isResent !== true ? 'refused' : 'broken';
  }
  if (status >= 200 && status < 300) return 'ok';
  return status >= 500 || [408, 421, 425, 429].includes(status) ? 'unavailable' : 'rejected';
}

/** Whether a request that did not succeed may have been, or may yet be, executed. */
export function isUncertain(reply: Reply): boolean {
  if (reply.isResent === true) return true;
  const outcome = attemptOutcome(reply);
  return outcome !== 'refused' && outcome !== 'rejected' && reply.definite !== true;
}

export interface Attempt {
  /** Index of the node to ask. */
  readonly node: number;
  readonly timeoutSeconds: number;
  /** For the header of that name, when the operation is traced. */
  readonly traceparent?: string;
}

export interface OperationResult<R extends Reply> {
  /** Whether an attempt succeeded within the deadline. */
  readonly ok: boolean;
  /** The last attempt's. */
  readonly reply: R;
  readonly node: number;
  readonly seconds: number;
  readonly attempts: number;
  /** An attempt that got no success may have been, or may yet be, executed. */
  readonly uncertain: boolean;
}

export interface OperationOptions {
  readonly nodes: number;
  /** Whether a node is a member of the cluster now; all are when absent. No attempt goes to any other. */
  readonly isMember?: (node: number) => boolean;
  readonly deadlineSeconds: number;
  readonly attemptTimeoutSeconds: number;
  /** Seconds since any fixed moment. */
  readonly now: () => number;
  readonly sleep: (seconds: number) => Later<void>;
  readonly random: { float(): number; below(limit: number): number };
  /** Told of every attempt, for the metrics. */
  readonly onAttempt: (node: number, outcome: AttemptOutcome, error?: string) => void;
  /** Whether the waits between attempts grow faster and longer, which saves CPU in an outage. */
  readonly isPatient?: boolean | undefined;
  /** With it, `now` has to count from the epoch. */
  readonly tracer?: Tracer;
}

/** First wait between two attempts; doubles up to the maximum, each with jitter over its upper half. */
const BACKOFF_SECONDS_MIN = 0.025;
const BACKOFF_SECONDS_MAX = 0.4;
/** A patient client waits so many times longer once it has made an attempt for each node. */
const PATIENT_FACTOR = 4;
/** With less than this left an attempt cannot succeed, and would only be counted as a time-out of the node. */
const ATTEMPT_SECONDS_MIN = 0.02;

/** Wait before attempt `attempt` + 1: exponential with jitter, so that clients that failed together do not return together. */
export function backoffSeconds(attempt: number, random: { float(): number }): number {
  const base = Math.min(BACKOFF_SECONDS_MAX, BACKOFF_SECONDS_MIN * 2 ** (attempt - 1));
  return base * (0.5 + random.float() / 2);
}

export class Operations {
  readonly #options: OperationOptions;
  /** Until when a node that gave no answer is asked last, by index. */
  readonly #suspectUntil: number[];

  constructor(options: OperationOptions) {
    this.#options = options;
    this.#suspectUntil = Array.from({ length: options.nodes }, () => 0);
  }

  /**
   * Runs one operation. All its attempts have to carry the same idempotency key, so that asking again is safe.
   * @param send makes one attempt and returns its answer
   * @param preferred index of the node to ask first; any when absent
   */
  run<R extends Reply>(send: (attempt: Attempt) => R, preferred?: number): OperationResult<R> {
    return runBlocking(this.steps((attempt) => waitFor(send(attempt)), this.#inTurn(preferred)));
  }

  /**
   * Like `run`, for a client that may run outside k6.
   * @param choose returns the node for an attempt, given that of the attempt before; by default the nodes take turns
   */
  *steps<R extends Reply>(send: (attempt: Attempt) => Steps<R>, choose = this.#inTurn()): Steps<OperationResult<R>> {
    const { deadlineSeconds, attemptTimeoutSeconds, now, sleep, random, onAttempt, tracer } = this.#options;
    const { isPatient, nodes } = this.#options;
    let node = this.#member(choose());
    const start = now();
    let uncertain = false;
    const trace = tracer?.sample();
    const traced: TracedAttempt[] = [];
    for (let attempts = 1; ; attempts += 1) {
      const sent = now();
      const timeoutSeconds = Math.min(attemptTimeoutSeconds, deadlineSeconds - (sent - start));
      const reply = yield* send({ node, timeoutSeconds, traceparent: trace && traceparentOf(trace, attempts) });
      const outcome = attemptOutcome(reply);
      onAttempt(reply.isUnsent ? -1 : (reply.node ?? node), outcome, reply.error);
      this.#suspectUntil[node] = ['refused', 'timeout', 'broken'].includes(outcome) ? now() + 1 : 0;

      const seconds = now() - start;
      const ok = outcome === 'ok' && seconds <= deadlineSeconds;
      const wait = backoffSeconds(attempts, random) * (isPatient && attempts >= nodes ? PATIENT_FACTOR : 1);
      const final =
        outcome === 'ok' || outcome === 'rejected' || seconds + wait + ATTEMPT_SECONDS_MIN > deadlineSeconds;
      if (!ok) uncertain ||= isUncertain(reply);
      const error = outcome === 'ok' || outcome === 'rejected' ? undefined : outcome;
      if (trace !== undefined || error !== undefined || attempts > 1)
        traced.push({ node, from: sent * 1000, to: (sent + reply.seconds) * 1000, error });
      if (final && traced.length > 0) tracer?.record(trace, traced);
      if (final) return { ok, reply, node, seconds: attempts === 1 ? reply.seconds : seconds, attempts, uncertain };
      yield sleep(wait);
      node = this.#member(choose(node));
    }
  }

  #inTurn(preferred?: number): (last?: number) => number {
    const { random, nodes } = this.#options;
    return (last) =>
      this.#healthy(last === undefined ? this.#member(preferred ?? random.below(nodes)) : (last + 1) % nodes);
  }

  /** The node if it is a member, or else any member. */
  #member(node: number): number {
    const { nodes, random, isMember } = this.#options;
    if (isMember === undefined || isMember(node)) return node;
    const members = Array.from({ length: nodes }, (_, each) => each).filter(isMember);
    return members.length === 0 ? node : this.#healthy(members[random.below(members.length)]!);
  }

  /** The first member from `node` on that has not just failed to answer; `node` itself when all have. */
  #healthy(node: number): number {
    const { nodes, now, isMember } = this.#options;
    const time = now();
    for (let offset = 0; offset < nodes; offset += 1) {
      const candidate = (node + offset) % nodes;
      if ((this.#suspectUntil[candidate] ?? 0) <= time && (isMember?.(candidate) ?? true)) return candidate;
    }
    return node;
  }
}
