/**
 * Checks the reads of counters. A read may lag behind other nodes, but it must include every amount that its own node
 * acknowledged, and no amount whose operation has not begun.
 */

import { firstWhere } from '../../basics/first_where.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { ADD, clockReason, type History, OK, operationAt, READ, UNKNOWN } from '../history/history.ts';
import { occurrencesAt } from '../history/occurrences.ts';
import type { DurabilityResult, LostWrite, Mark, ReadsResult } from '../types/findings.ts';
import { checkReads, DESCRIBED_MAX, type JudgeRead, rowsByKey } from './reads.ts';

/** The smallest and the largest value that a counter can have shown. */
interface Range {
  readonly lowest: bigint;
  readonly highest: bigint;
}

/** Checks that each read lies between the sums of the amounts that it must and may include. Amounts of both signs widen the range. */
export function checkSums(history: History, mark?: Mark): ReadsResult {
  const { nodes, starts, ends, processes, values, valueNames } = history;
  const judgeKey = (rows: readonly number[]): JudgeRead => {
    const counter = new CounterHistory(history, rows);
    return (read) => {
      const { lowest, highest } = counter.possibleRange(nodes[read]!, starts[read]!, ends[read]!, processes[read]!);
      const value = BigInt(valueNames[values[read]!] ?? 0);
      if (value >= lowest && value <= highest) return null;
      const range = lowest === highest ? `only ${lowest} was possible` : `only ${lowest} to ${highest} were possible`;
      return `gave ${value}, and ${range}`;
    };
  };
  return checkReads(history, judgeKey, mark);
}

/**
 * Checks that the final values contain every acknowledged amount exactly once.
 * @param finalState value by counter, read once all is quiet
 */
export function checkCounted(history: History, finalState: ReadonlyMap<string, string>): DurabilityResult {
  const begin = performance.now();
  const reason = clockReason(history);
  const lost: LostWrite[] = [];
  const firstSeen: number[] = [];
  let writes = 0;
  let wrong = 0;
  for (const [key, rows] of reason === null ? rowsByKey(history).entries() : []) {
    const counter = new CounterHistory(history, rows);
    const name = history.keyNames[key]!;
    writes += counter.acknowledged.length;
    const { lowest, highest } = counter.finalRange();
    const found = finalState.get(name) ?? null;
    const value = BigInt(found ?? 0);
    const last = counter.acknowledged.at(-1);
    if (last === undefined || (value >= lowest && value <= highest)) continue;
    wrong += 1;
    firstSeen.push(...wrongReads(history, rows, counter, value < lowest).slice(0, 1));
    if (lost.length === DESCRIBED_MAX) continue;
    const what = value < lowest ? `${lowest - value} less than` : `${value - highest} more than`;
    const why = `counter ${name} ends with ${value}, ${what} expected after ${counter.acknowledged.length} acknowledged operations`;
    lost.push({ operation: operationAt(history, last), found, reason: why });
  }
  return {
    durable: reason === null ? wrong === 0 : 'unknown',
    reason,
    writes,
    keys: history.keyCount,
    seconds: (performance.now() - begin) / 1000,
    lostWrites: wrong,
    lost,
    occurrences: occurrencesAt(history, firstSeen),
  };
}

/** Returns the clients' reads of a counter that were too low, or else those that were too high, earliest first. */
function wrongReads(history: History, rows: readonly number[], counter: CounterHistory, isTooLow: boolean): number[] {
  const { kinds, outcomes, nodes, starts, ends, processes, values, valueNames } = history;
  const wrong = rows.filter((row) => {
    if (kinds[row] !== READ || outcomes[row] === UNKNOWN || processes[row] === FINAL_READER) return false;
    const { lowest, highest } = counter.possibleRange(nodes[row]!, starts[row]!, ends[row]!, processes[row]!);
    const value = BigInt(valueNames[values[row]!] ?? 0);
    return isTooLow ? value < lowest : value > highest;
  });
  return wrong.sort((a, b) => starts[a]! - starts[b]!);
}

/** Keeps the running sums of the positive and of the negative amounts over time. */
class Timeline {
  readonly #times: Float64Array;
  readonly #added: Float64Array;
  readonly #subtracted: Float64Array;

  constructor(events: { readonly at: number; readonly amount: number }[]) {
    events.sort((a, b) => a.at - b.at);
    this.#times = new Float64Array(events.map(({ at }) => at));
    let added = 0;
    let subtracted = 0;
    this.#added = new Float64Array(events.map(({ amount }) => (added += Math.max(0, amount))));
    this.#subtracted = new Float64Array(events.map(({ amount }) => (subtracted += Math.min(0, amount))));
  }

  /** Returns the sums of the amounts before the moment, and with `isIncluded` also of those at it. */
  until(moment: number, isIncluded: boolean): { readonly added: bigint; readonly subtracted: bigint } {
    const count = firstWhere(this.#times, (at) => (isIncluded ? at > moment : at >= moment));
    if (count === 0) return { added: 0n, subtracted: 0n };
    return { added: BigInt(this.#added[count - 1]!), subtracted: BigInt(this.#subtracted[count - 1]!) };
  }
}

class CounterHistory {
  /** The rows of acknowledged additions. */
  readonly acknowledged: readonly number[];
  readonly #begun: Timeline;
  readonly #ended: Timeline;
  readonly #endedAt = new Map<number, Timeline>();

  constructor(history: History, rows: readonly number[]) {
    const { kinds, outcomes, starts, ends, nodes, valueNames, values } = history;
    const amountOf = (row: number) => Number(valueNames[values[row]!]);
    const adds = rows.filter((row) => kinds[row] === ADD);
    this.acknowledged = adds.filter((row) => outcomes[row] === OK);
    this.#begun = new Timeline(adds.map((row) => ({ at: starts[row]!, amount: amountOf(row) })));
    const ended = (of: readonly number[]) => new Timeline(of.map((row) => ({ at: ends[row]!, amount: amountOf(row) })));
    this.#ended = ended(this.acknowledged);
    for (const [node, own] of Map.groupBy(this.acknowledged, (row) => nodes[row]!)) this.#endedAt.set(node, ended(own));
  }

  possibleRange(node: number, start: number, end: number, process: number): Range {
    const may = this.#begun.until(end, true);
    // The final reads follow the load and the comparison of states, so they must include every acknowledged amount.
    const acknowledged = process === FINAL_READER ? this.#ended : this.#endedAt.get(node);
    const must = acknowledged?.until(start, false) ?? { added: 0n, subtracted: 0n };
    return { lowest: must.added + may.subtracted, highest: may.added + must.subtracted };
  }

  finalRange(): Range {
    return this.possibleRange(0, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, FINAL_READER);
  }
}
