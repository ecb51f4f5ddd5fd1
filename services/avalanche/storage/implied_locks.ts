/**
 * The migration from formats 1 and 2, which have no locks. There a process votes for the first of two rivals to arrive,
 * unless a stored preference or one of its reports says otherwise.
 */
import { Chain } from '../core/chain.ts';
import { inputsOf } from '../core/inputs.ts';
import type { Height, Id, Limits, Report, Restored, Statement, Transaction, Vertex } from '../core/types.ts';
import { InputLocks } from '../core/voter/input_locks.ts';
import { decoder, PREFERENCE_TAG, readId } from '../wire/codec.ts';

/** A node preferred this transaction while the checkpoint of this height was agreed on. */
export interface Preference {
  readonly height: Height;
  readonly transaction: Id;
}

export function isPreference(record: Uint8Array): boolean {
  return record[0] === PREFERENCE_TAG;
}

/** The record has its tag, the node, the height and the transaction. */
export const decodePreference = decoder((r): Preference => {
  r.u8();
  r.varint();
  return { height: r.varint(), transaction: readId(r) };
});

/**
 * @param restored at the last stored checkpoint
 * @param choices the stored preferences and reports, in order of arrival
 * @returns locks for every vote that the process may have given
 */
export function impliedLocks(
  restored: Pick<Restored, 'chain' | 'vertices'>,
  choices: readonly (Preference | Report)[],
  limits: Limits,
): Statement[] {
  const chain = new Chain(limits, restored.chain);
  const vertices = attachedAmong(restored.vertices, chain);
  const locked = lockedAmong(vertices, choices, chain);
  return [...vertices.values()].flatMap(({ id, issuer, height, transactions }): Statement[] => {
    const places = transactions.flatMap((transaction, index) =>
      locked.has(transaction.id) ? { index, transaction } : [],
    );
    const lock = { height: chain.height + 1, vertex: { id, issuer, height }, places };
    return places.length === 0 ? [] : [{ type: 'lock', lock }];
  });
}

/** The vertices that are under way and wait for no checkpoint. @param stored parents first */
function attachedAmong(stored: readonly Vertex[], chain: Chain): Map<Id, Vertex> {
  const attached = new Map<Id, Vertex>();
  const waiting = new Set<Id>();
  for (const vertex of stored) {
    if (chain.isVoid(vertex) || chain.isSettled(vertex.id)) continue;
    if (chain.isPremature(vertex) || vertex.parents.some((id) => waiting.has(id))) waiting.add(vertex.id);
    else attached.set(vertex.id, vertex);
  }
  return attached;
}

function lockedAmong(vertices: Map<Id, Vertex>, choices: readonly (Preference | Report)[], chain: Chain): Set<Id> {
  const open = new Map<Id, Transaction>();
  for (const { transactions } of vertices.values())
    for (const each of transactions) if (chain.stateOf(each) === 'open') open.set(each.id, each);
  const chosenBy = (choice: Preference | Report) =>
    ('tips' in choice ? shownBy(choice, vertices) : [choice.transaction]).flatMap((id) => open.get(id) ?? []);
  const latestFirst = choices.toSorted((a, b) => a.height - b.height).reverse();
  const current = latestFirst.filter(({ height }) => height > chain.height);
  // A report for the next checkpoint binds even if another node of the process has reported a rival.
  const reported = current.filter((choice) => 'tips' in choice).flatMap(chosenBy);
  // On a contested input only a choice since the last checkpoint counts.
  const contested = new Set(chain.contested.flatMap(inputsOf));
  const uncontested = [...latestFirst.flatMap(chosenBy), ...open.values()].filter(
    (transaction) => !inputsOf(transaction).some((input) => contested.has(input)),
  );
  const inputs = new InputLocks(reported, []);
  const taken = [...current.flatMap(chosenBy), ...uncontested].filter((transaction) => inputs.take(transaction));
  return new Set([...reported, ...taken].map(({ id }) => id));
}

function shownBy({ tips, loose }: Report, vertices: Map<Id, Vertex>): Id[] {
  const below = new Set(tips);
  // The set grows while it is walked through.
  for (const id of below) for (const parent of vertices.get(id)?.parents ?? []) below.add(parent);
  return [
    ...[...below].flatMap((id) => vertices.get(id)?.transactions ?? []),
    ...loose.flatMap(({ vertex, index }) => vertices.get(vertex)?.transactions[index] ?? []),
  ].map(({ id }) => id);
}
