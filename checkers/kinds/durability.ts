/** Checks that no acknowledged write is missing from the entries that the nodes hold after the load. */

import { ENTRY_MODELS, type EntryModel } from '../../api/checkers.ts';
import { counted, grouped } from '../../basics/counted.ts';
import { checkDurability } from '../algorithms/durability.ts';
import { checkLedger } from '../algorithms/ledger.ts';
import { checkSet } from '../algorithms/set.ts';
import { checkCounted } from '../algorithms/sums.ts';
import { type HistoryChecker, summarize } from '../checker.ts';
import { withoutWrites } from '../history/answered.ts';
import type { History } from '../history/history.ts';
import { isNode } from '../history/nodes.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import type { DurabilityResult, Mark, NodeEntries, Operation } from '../types/findings.ts';

type CheckStates = (history: History, finalStates: readonly NodeEntries[], mark?: Mark) => DurabilityResult;

const DURABILITY_BY_MODEL: Readonly<Record<EntryModel, CheckStates>> = {
  register: atWorstNode(checkDurability),
  replicated: atWorstNode(checkDurability),
  counter: atWorstNode(checkCounted),
  ledger: atWorstNode(checkLedger),
  set: checkSet,
};

export const durability: HistoryChecker<DurabilityResult> = {
  name: 'durability',
  models: ENTRY_MODELS,
  title: 'Durability',
  input: 'final reads',
  check: ({ model, history, finalStates, mark }) =>
    DURABILITY_BY_MODEL[model as EntryModel](history, finalStates, mark),
  whyVacuous: withoutWrites,
  tally: ({ lostWrites, writes, reason, isExact }) => ({
    noun: 'acknowledged writes lost',
    found: lostWrites,
    isLowerBound: !isExact,
    checked: writes,
    undecided: reason,
  }),
  summary(result) {
    const { durable, writes, keys, lostWrites } = result;
    if (isSetResult(result)) return summarize(durable, result, { line: lossText(result) + unknownText(result) });
    const lost = lostWrites === 0 ? '0' : `at least ${grouped(lostWrites)}`;
    return summarize(durable, result, {
      line: `${grouped(writes)} acknowledged writes: ${durable === true ? 'none' : lost} lost`,
      sentence: `${grouped(writes)} acknowledged writes on ${counted(keys, 'entry', 'entries')}, ${lost} lost`,
    });
  },
  finding(result) {
    const { lostWrites: count, lost } = result;
    if (count === 0) return null;
    if (isSetResult(result))
      return { text: lossText(result), count, dated: { occurrences: result.occurrences!, verb: 'acknowledged' } };
    if (isCounterResult(result)) {
      const ends = counted(count, 'counter ends', 'counters end');
      const dated = result.occurrences && { occurrences: result.occurrences, verb: 'first seen by clients' };
      return { text: `${ends} with a value other than the sum of the acknowledged operations`, count, dated };
    }
    const [writes, are] = count === 1 ? ['write', 'is'] : ['writes', 'are'];
    const writesOnly = lost.map(({ operation }) => operation).filter(({ operation }) => operation !== 'read');
    const occurrences = result.occurrences ?? (lost.length === count ? occurrencesOf(writesOnly) : undefined);
    return {
      text: `at least ${grouped(count)} acknowledged ${writes} ${are} lost`,
      count,
      dated: occurrences && {
        occurrences,
        verb: 'acknowledged',
        text: (when) => `at least ${grouped(count)} ${writes} acknowledged ${when} ${are} lost`,
      },
    };
  },
  examples: (result) => ({
    title: 'Lost writes',
    items: result.lost.map(({ reason }) => reason),
    total: result.lostWrites,
    ...(!isSetResult(result) && { more: (count: number) => `at least ${grouped(count)} more` }),
  }),
};

/** Whether an acknowledged write is missing from the entries of one node. */
export function lacksWrites(model: EntryModel, history: History, state: NodeEntries): boolean {
  return DURABILITY_BY_MODEL[model](history, [state]).lostWrites > 0;
}

/** Returns the acknowledged writes that are missing from the entries of one node. A counter does not tell them. */
export function missingWrites(model: EntryModel, history: History, state: NodeEntries): Operation[] {
  const missing: Operation[] = [];
  DURABILITY_BY_MODEL[model](history, [state], (_what, operation) => missing.push(operation));
  return missing;
}

function isSetResult({ isExact }: DurabilityResult): boolean {
  return isExact !== undefined;
}

/** Returns a clause such as `150 of 900 acknowledged writes are lost`. */
function lossText({ lostWrites, lostDeletes, writes, isExact }: DurabilityResult): string {
  const are = lostWrites === 1 ? 'is' : 'are';
  const back = lostDeletes ? ` (${counted(lostDeletes, 'deleted entry has', 'deleted entries have')} come back)` : '';
  return `${isExact ? '' : 'at least '}${grouped(lostWrites)} of ${grouped(writes)} acknowledged writes ${are} lost${back}`;
}

function unknownText({ unknownWrites = 0, unknownStored = 0 }: DurabilityResult): string {
  if (unknownWrites === 0) return '';
  return `; ${grouped(unknownStored)} of ${grouped(unknownWrites)} with an unknown outcome ${unknownStored === 1 ? 'is' : 'are'} stored`;
}

/** Whether the result is about counters. A wrong sum does not show whether an amount was lost or counted twice. */
function isCounterResult({ lost }: DurabilityResult): boolean {
  return lost[0]?.operation.operation === 'add';
}

/** Checks each final state, and returns the result of the node that lacks the most writes. */
function atWorstNode(check: typeof checkDurability): CheckStates {
  return (history, finalStates, mark) => {
    if (finalStates.length === 1) return check(history, finalStates[0]!.entries, mark);
    const losses = finalStates.map(({ entries }) => check(history, entries).lostWrites);
    const { entries, node } = finalStates[losses.indexOf(Math.max(...losses))]!;
    const placed = (reason: string) => (isNode(node) ? `${reason} (read at node ${node})` : reason);
    const result = check(history, entries, (what, operation, reason) =>
      mark?.(what, operation, () => placed(reason())),
    );
    return { ...result, lost: result.lost.map((lost) => ({ ...lost, reason: placed(lost.reason) })) };
  };
}
