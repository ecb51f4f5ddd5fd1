/** The isolation levels by what a database may do, without any graph: tries every order of commits. */
import type { IsolationLevel } from '../../../api/claims.ts';
import type { ListItem, Transaction } from '../../types/transactions.ts';

type State = ReadonlyMap<ListItem, readonly ListItem[]>;

/** Whether all acknowledged transactions, and any of unknown outcome, can commit in an order that the level allows. */
export function isPossible(history: readonly Transaction[], level: IsolationLevel): boolean {
  const { base, precedes } = meaningOf(level);
  const extend = (
    states: readonly State[],
    committed: readonly Transaction[],
    waiting: readonly Transaction[],
  ): boolean => {
    if (
      waiting.every(({ outcome }) => outcome !== 'ok') &&
      (base !== 'read-uncommitted' || hasOneOrder(states.at(-1)!))
    )
      return true;
    return waiting.some((next) => {
      const others = waiting.filter((other) => other !== next);
      if (others.some((other) => precedes(other, next))) return false;
      // A snapshot has to include what precedes its transaction. Weaker levels promise only the order of the commits.
      const oldest = base === 'snapshot-isolation' ? committed.findLastIndex((one) => precedes(one, next)) + 1 : 0;
      return (
        mayCommit(next, states.slice(oldest), base) &&
        extend([...states, after(next, states.at(-1)!)], [...committed, next], others)
      );
    });
  };
  // A dirty read may show appends that are rolled back. What it shows of the others is the beginning of their order.
  const acknowledged = history.filter(({ outcome }) => outcome === 'ok');
  const hasOneOrder = (last: State) =>
    acknowledged.every(({ steps }) =>
      steps.every(([kind, key, list]) => {
        if (kind === 'append') return true;
        const final = last.get(key) ?? [];
        return (list ?? []).filter((element) => final.includes(element)).every((element, at) => element === final[at]);
      }),
    );
  const candidates =
    base === 'read-uncommitted' ? acknowledged : history.filter(({ outcome }) => outcome !== 'refused');
  return extend([new Map()], [], candidates);
}

/** Reads a level's name, so that this does not share the checker's table. */
function meaningOf(level: IsolationLevel) {
  const [prefix = ''] = /^(strong-session-|strong-|strict-)/.exec(level) ?? [];
  const isInSession = (one: Transaction, other: Transaction) =>
    one.session !== undefined && one.session[0] === other.session?.[0] && one.session[1] < other.session[1];
  const isInTime = ({ end }: Transaction, { start }: Transaction) => end !== null && end < start;
  const precedes = (one: Transaction, other: Transaction) =>
    one.outcome === 'ok' &&
    prefix !== '' &&
    (isInSession(one, other) || (prefix !== 'strong-session-' && isInTime(one, other)));
  return { base: level.slice(prefix.length) as IsolationLevel, precedes };
}

/** @param states the database after each commit so far */
function mayCommit(transaction: Transaction, states: readonly State[], level: IsolationLevel): boolean {
  if (transaction.outcome !== 'ok' || level === 'read-uncommitted') return true;
  const latest = states.at(-1)!;
  const { steps } = transaction;
  const isRight = (index: number, state: State): boolean => {
    const [kind, key, list] = steps[index]!;
    return kind === 'append' || isSame(list, after({ steps: steps.slice(0, index) }, state).get(key));
  };
  const hasAppended = (key: ListItem, before: number) =>
    steps.slice(0, before).some((step) => step[0] === 'append' && step[1] === key);
  if (level === 'read-committed')
    return steps.every(([, key], index) =>
      (hasAppended(key, index) ? [latest] : states).some((state) => isRight(index, state)),
    );
  const isUnchanged = (snapshot: State) =>
    steps.every(([kind, key]) => kind === 'read' || isSame(snapshot.get(key), latest.get(key)));
  const snapshots = level === 'snapshot-isolation' ? states.filter(isUnchanged) : [latest];
  return snapshots.some((snapshot) => steps.every((_, index) => isRight(index, snapshot)));
}

function after({ steps }: Pick<Transaction, 'steps'>, state: State): State {
  const next = new Map(state);
  for (const [kind, key, element] of steps) if (kind === 'append') next.set(key, [...(next.get(key) ?? []), element]);
  return next;
}

function isSame(one: readonly ListItem[] | null | undefined, other: readonly ListItem[] | undefined): boolean {
  return (one ?? []).join() === (other ?? []).join();
}
