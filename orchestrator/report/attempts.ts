/** The failed requests of the load, by outcome. Retries hide them from the counts of operations. */

import { grouped } from '../../basics/counted.ts';
import type { FailedAttempt } from '../inputs/history/timings.ts';
import { errorPattern } from '../model/bridge.ts';
import { nodeLabel } from '../model/members.ts';
import type { RunRecord } from '../model/record.ts';
import type { Batch } from '../model/requests/batch.ts';

export interface FailedAttempts {
  /** An outcome of `loadtests/lib`, such as `timeout` or `refused`, or else an HTTP status such as `status 503`. */
  readonly outcome: string;
  readonly count: number;
  /** The counts by node, highest first. The name is empty if the load does not label nodes. */
  readonly nodes: readonly { readonly node: string; readonly count: number }[];
  /** The times of the first and the last failure, in epoch milliseconds. */
  readonly from: number;
  readonly to: number;
  /** One message for each kind of error that the driver gave, the most frequent first. Absent without a driver. */
  readonly errors?: readonly DriverError[];
}

interface DriverError {
  readonly message: string;
  count: number;
  /** Set if some differ from `message`, in a number or an address. */
  varies?: true;
}

const ERRORS_MAX = { counted: 1000, shown: 5 };

/** An explanation of each outcome of the load library. */
const OUTCOME_TEXTS: Readonly<Record<string, string>> = {
  refused: 'no connection',
  timeout: 'timed out',
  broken: 'the connection broke',
  unavailable: 'the node was unavailable (429, 5xx)',
  rejected: 'the node rejected the request (4xx)',
};

/** With `connect`, k6 gets its answers from the bridge, whether or not the node is alive. */
const BRIDGE_TEXTS: Readonly<Record<string, string>> = {
  unavailable: 'the driver call failed or timed out',
  rejected: 'the bridge rejected the call as invalid',
};

export function outcomeText(outcome: string, { bridge }: Pick<RunRecord, 'bridge'>): string | undefined {
  return (bridge && BRIDGE_TEXTS[outcome]) ?? OUTCOME_TEXTS[outcome];
}

/** Returns a line for each of the driver's most frequent errors, and one for the rest. */
export function errorsText({ errors = [], count }: FailedAttempts): string[] {
  const shown = errors.slice(0, ERRORS_MAX.shown);
  const rest = count - shown.reduce((sum, error) => sum + error.count, 0);
  const others: DriverError[] = shown.length > 0 && rest > 0 ? [{ message: 'other errors', count: rest }] : [];
  return [...shown, ...others].map(
    (error) => `${grouped(error.count)} × ${error.message}${error.varies ? ', or similar' : ''}`,
  );
}

/** Formats counts by node as in `node 1 (120), node 0 (3)`, or as `–` if the nodes are not known. */
export function nodesText(nodes: FailedAttempts['nodes'], labels?: readonly string[]): string {
  const named = nodes.filter(({ node }) => node !== '');
  return named.map(({ node, count }) => `${nodeLabel(node, labels)} (${grouped(count)})`).join(', ') || '–';
}

/** The count and the time range of the failures with one outcome at one node. */
interface Count {
  readonly outcome: string;
  readonly node: string;
  count: number;
  from: number;
  to: number;
}

/** Counts the failed requests of a history, which has the driver's errors, or else of the record of the load. */
export class AttemptTally {
  readonly #counts = new Map<string, Count>();
  /** By outcome and pattern. */
  readonly #errors = new Map<string, Map<string, DriverError>>();

  add({ end, node, outcome, error }: FailedAttempt, count = 1): void {
    if (error !== undefined) this.#addError(outcome, error);
    const key = `${outcome} ${node}`;
    const counted = this.#counts.get(key) ?? { outcome, node: node < 0 ? '' : `${node}`, count: 0, from: end, to: end };
    counted.count += count;
    counted.from = Math.min(counted.from, end);
    counted.to = Math.max(counted.to, end);
    this.#counts.set(key, counted);
  }

  /** A script without Gameday's library has no attempts, and its HTTP requests count by their status. */
  addBatch({ kind, tags: { outcome = '', node = '-1', status }, tally, to }: Batch, hasAttempts: boolean): void {
    if (tally.failed === 0 || kind !== (hasAttempts ? 'attempt' : 'http')) return;
    const byStatus = status === '0' ? 'no answer' : `status ${status}`;
    this.add(
      { end: to, node: hasAttempts ? Number(node) : -1, outcome: hasAttempts ? outcome : byStatus },
      tally.failed,
    );
  }

  result(): FailedAttempts[] {
    return byOutcome([...this.#counts.values()]).map((failed) => {
      const errors = [...(this.#errors.get(failed.outcome)?.values() ?? [])].sort((a, b) => b.count - a.count);
      return errors.length === 0 ? failed : { ...failed, errors };
    });
  }

  #addError(outcome: string, message: string): void {
    const errors = this.#errors.get(outcome) ?? new Map<string, DriverError>();
    this.#errors.set(outcome, errors);
    const pattern = errorPattern(message);
    const known = errors.get(pattern);
    if (known !== undefined && known.message !== message) known.varies = true;
    if (known !== undefined) known.count += 1;
    else if (errors.size < ERRORS_MAX.counted) errors.set(pattern, { message, count: 1 });
  }
}

/** Adds up the counts by outcome. The most frequent outcome comes first. */
function byOutcome(counts: readonly Count[]): FailedAttempts[] {
  return [...Map.groupBy(counts, ({ outcome }) => outcome)]
    .map(([outcome, nodes]) => ({
      outcome,
      count: nodes.reduce((sum, { count }) => sum + count, 0),
      nodes: nodes.map(({ node, count }) => ({ node, count })).sort((a, b) => b.count - a.count),
      from: Math.min(...nodes.map(({ from }) => from)),
      to: Math.max(...nodes.map(({ to }) => to)),
    }))
    .sort((a, b) => b.count - a.count);
}
