import { expect, test } from '@jest/globals';
import { ISOLATION_LEVELS, type IsolationLevel } from '../../api/claims.ts';
import { Prng } from '../../basics/prng.ts';
import type { ListItem, ListStep, Transaction, TransactionsResult } from '../types/transactions.ts';
import { checkListAppend } from './check.ts';
import { ANOMALIES } from './levels.ts';
import { isPossible } from './testing/brute_force.ts';
import { simulate } from './testing/simulated_database.ts';

const HISTORIES = Number(process.env.HISTORIES ?? 3000);
const ENGINES = ['serial', 'snapshot', 'committed', 'none', 'stale'] as const;

function randomHistory(seed: number): Transaction[] {
  return inSessions(withoutSessions(seed));
}

/** Each client is a session, until it does not learn an outcome. */
function inSessions(history: readonly Transaction[]): Transaction[] {
  return history.map((one, turn) => {
    const broken = history
      .slice(0, turn)
      .filter(({ process, outcome }) => process === one.process && outcome === 'unknown');
    return { ...one, session: [100 * broken.length + one.process, turn] };
  });
}

function withoutSessions(seed: number): Transaction[] {
  const random = new Prng(seed);
  if (seed % 3 === 0) return arbitrary(random);
  const history = simulate(random, {
    engine: ENGINES[random.integer(0, ENGINES.length)]!,
    transactions: 3 + random.integer(0, 4),
    clients: 2 + random.integer(0, 3),
    keys: 1 + random.integer(0, 3),
    appendsMax: 9,
    stepsMax: 2 + random.integer(0, 3),
    aborted: 0.1,
    unknown: 0.15,
  });
  return seed % 3 === 1 ? history : history.map((one) => ({ ...one, steps: one.steps.map(damage(random)) }));
}

/** Drops, repeats, invents or moves an element in a few reads. */
function damage(random: Prng): (step: ListStep) => ListStep {
  return (step) => {
    if (step[0] === 'append' || random.float() > 0.15) return step;
    const list = [...(step[2] ?? [])];
    const removed = list.splice(random.integer(0, list.length + 1), random.integer(0, 2));
    list.splice(
      random.integer(0, list.length + 1),
      0,
      ...[[], removed, [1 + random.integer(0, 4)]][random.integer(0, 3)]!,
    );
    return ['read', step[1], list];
  };
}

/** Readers and writers at any times, whose reads show any beginning of a list. The rare cycles come from these. */
function arbitrary(random: Prng): Transaction[] {
  const lists: number[][] = Array.from({ length: 2 + random.integer(0, 3) }, () => []);
  const plans = Array.from({ length: 4 + random.integer(0, 2) }, (_, index) => {
    const first = random.integer(0, lists.length);
    const readShare = [0, 0.5, 1][random.integer(0, 3)]!;
    return Array.from({ length: 1 + random.integer(0, 2) }, (_, offset): ListStep => {
      const key = (first + offset) % lists.length;
      if (random.float() < readShare) return ['read', key, null];
      lists[key]!.splice(random.integer(0, lists[key]!.length + 1), 0, index);
      return ['append', key, index];
    });
  });
  const answered = (step: ListStep): ListStep => {
    const list = lists[step[1] as number]!;
    return step[0] === 'append' ? step : ['read', step[1], list.slice(0, random.integer(0, list.length + 1))];
  };
  // A client may begin at the very time at which it has ended, so that only its session shows the order.
  const ends: number[] = [];
  return plans.map((steps) => {
    const process = random.integer(0, 4);
    const start = (ends[process] ?? 0) + random.integer(0, ends[process] === undefined ? 6 : 2);
    ends[process] = start + random.integer(0, 8);
    return { process, outcome: 'ok', start, end: ends[process], steps: steps.map(answered) };
  });
}

/** Whether the method finds every violation of the level in this history. */
function isComplete(
  history: readonly Transaction[],
  level: IsolationLevel,
  { anomalies }: TransactionsResult,
): boolean {
  if (level.endsWith('read-uncommitted')) return anomalies.every(({ type }) => type !== 'incompatible-order');
  if (!level.endsWith('snapshot-isolation')) return true;
  // The order of two appends to one list that nobody read is open, and both may be impossible.
  const reads = history.flatMap(({ outcome, steps }) => (outcome === 'ok' ? steps : []));
  const isRead = (key: ListItem, element: ListItem) =>
    reads.some((step) => step[0] === 'read' && step[1] === key && step[2]?.includes(element));
  const unreadKeys = history.flatMap(({ outcome, steps }) => [
    ...new Set(
      steps.flatMap(([kind, key, element]) =>
        outcome !== 'refused' && kind === 'append' && !isRead(key, element) ? [key] : [],
      ),
    ),
  ]);
  return new Set(unreadKeys).size === unreadKeys.length;
}

test.each(ISOLATION_LEVELS)('at %s the checker agrees with a search through all orders', (level) => {
  const wrong: string[] = [];
  const answers = { possible: 0, impossible: 0 };
  for (let seed = 0; seed < HISTORIES; seed++) {
    const history = randomHistory(seed);
    const result = checkListAppend(history, level);
    const possible = isPossible(history, level);
    // The search ignores elements that are no acknowledged transaction's at this level.
    const isBeyondSearch =
      level.endsWith('read-uncommitted') && result.anomalies.some(({ type }) => /unwritten|duplicate/.test(type));
    if (isBeyondSearch) continue;
    answers[possible ? 'possible' : 'impossible']++;
    if (possible && result.valid === false) wrong.push(`seed ${seed}: a false finding`);
    if (!possible && result.valid !== false && isComplete(history, level, result)) wrong.push(`seed ${seed}: missed`);
  }
  expect(wrong).toEqual([]);
  expect(Math.min(answers.possible, answers.impossible)).toBeGreaterThan(HISTORIES / 50);
});

test('the random histories hold nearly every type of anomaly', () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < HISTORIES; seed++)
    for (const level of ['serializable', 'strong-session-serializable'] as const)
      for (const { type } of checkListAppend(randomHistory(seed), level).anomalies) seen.add(type);
  const absent = Object.keys(ANOMALIES).filter((type) => !seen.has(type));
  expect(absent.filter((type) => !type.startsWith('G-nonadjacent-'))).toEqual(['lost-append']);
});
