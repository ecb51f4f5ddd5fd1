/** Judges the copies of logs that the nodes hold after the load, in linear time. */

import { counted, grouped } from '../../basics/counted.ts';
import { atNode, nodeName } from '../history/nodes.ts';
import type { Operation } from '../types/findings.ts';
import type { MessagesResult } from '../types/messages.ts';
import { Inspection, type MessageClaims } from './inspection.ts';
import { hasPlace, lateMessages, type Sent, sentMessages } from './sent.ts';
import { quoted, sentBeforeText, times } from './words.ts';

/** One log as one node holds it. */
export interface LogCopy {
  readonly node: number;
  readonly name: string;
  /** The messages, oldest first. */
  readonly messages: readonly string[];
}

/** How often a message is in the copy that has it most often. */
interface Held {
  readonly count: number;
  readonly node: number;
}

/**
 * Checks the copies of logs. A message is lost if no copy holds it. Any difference between copies is a finding, so the
 * caller must first wait for nodes that are behind.
 * @param operations each client's in their order; only the appends count
 */
export function checkLog(
  operations: readonly Operation[],
  copies: readonly LogCopy[],
  claims: MessageClaims,
): MessagesResult {
  return inspectLogs(operations, copies, claims).result();
}

export function inspectLogs(
  operations: readonly Operation[],
  copies: readonly LogCopy[],
  claims: MessageClaims,
): Inspection {
  const inspection = new Inspection(claims);
  const appendsByName = Map.groupBy(
    operations.filter(({ operation }) => operation === 'append'),
    ({ key }) => key!,
  );
  const copiesByName = Map.groupBy(copies, ({ name }) => name);
  for (const name of new Set([...appendsByName.keys(), ...copiesByName.keys()])) {
    const ofLog = copiesByName.get(name);
    if (ofLog === undefined) inspection.doubt ??= `the log ${quoted(name)} was not read`;
    else inspectLog(inspection, appendsByName.get(name) ?? [], ofLog);
  }
  return inspection;
}

function inspectLog(inspection: Inspection, appends: readonly Operation[], copies: readonly LogCopy[]): void {
  const { counts, cases } = inspection;
  const log = `the log ${quoted(copies[0]!.name)}`;
  const sent = sentMessages(appends);
  const [first, ...others] = copies as [LogCopy, ...LogCopy[]];
  const differing = others.filter((copy) => firstDifference(first, copy) !== undefined);
  const held = heldMessages([first, ...differing]);
  counts.names += 1;
  counts.operations += copies.reduce((sum, { messages }) => sum + messages.length, appends.length);
  counts.delivered += held.size;
  for (const { message, append, acknowledged } of sent.values()) {
    counts.acknowledged += acknowledged;
    const describe = () => `${nodeName(append.node)} acknowledged ${quoted(message)}, but no node has it in ${log}`;
    for (let count = held.get(message)?.count ?? 0; count < acknowledged; count++)
      cases.lost.push({ operations: [append], describe });
  }
  for (const [message, { count, node }] of held) {
    const { append, appends: sends = 0 } = sent.get(message) ?? {};
    if (count <= sends) continue;
    const has = `${log}${atNode(node)} has ${quoted(message)}`;
    if (sends === 0) cases.neverSent.push({ operations: [], describe: () => `${has}, which nobody sent to it` });
    else
      inspection.repeat({
        operations: [append!],
        describe: () => `${has} ${times(count)}, but it was sent ${times(sends)}`,
      });
  }
  if (inspection.isOrdered) inspectOrder(inspection, sent, [first, ...differing]);
  if (!inspection.mustAgree) return;
  for (const copy of differing) {
    const difference = inspection.isOrdered ? sequenceDifference(first, copy) : contentDifference(first, copy);
    if (difference === undefined) continue;
    const messages = new Set(differing.flatMap((other) => differingMessages(first, other, inspection.isOrdered)));
    const operations = [...messages].flatMap((message) => sent.get(message)?.append ?? []);
    cases.disagreeing.push({ operations, describe: () => `in ${log}, ${difference}` });
    break;
  }
}

function heldMessages(copies: readonly LogCopy[]): Map<string, Held> {
  const held = new Map<string, Held>();
  for (const { node, messages } of copies) {
    const counts = new Map<string, number>();
    for (const message of messages) counts.set(message, (counts.get(message) ?? 0) + 1);
    for (const [message, count] of counts)
      if (count > (held.get(message)?.count ?? 0)) held.set(message, { count, node });
  }
  return held;
}

/** Finds messages that are out of order. If a copy has a message several times, its first occurrence counts. */
function inspectOrder({ cases }: Inspection, sent: ReadonlyMap<string, Sent>, copies: readonly LogCopy[]): void {
  const found = new Set<Sent>();
  for (const { name, node, messages } of copies) {
    const sequence = new Set(messages.map((message) => sent.get(message)).filter(hasPlace));
    for (const pair of lateMessages(sequence)) {
      if (found.has(pair.late)) continue;
      found.add(pair.late);
      const describe = () =>
        `${sentBeforeText(pair)}, but the log ${quoted(name)}${atNode(node)} has ${quoted(pair.early.message)} first`;
      cases.reordered.push({ operations: [pair.late.append], describe });
    }
  }
}

/** Returns the first index at which two copies differ, or at which only one of them ends. */
function firstDifference({ messages: one }: LogCopy, { messages: other }: LogCopy): number | undefined {
  const length = Math.max(one.length, other.length);
  for (let index = 0; index < length; index++) if (one[index] !== other[index]) return index;
  return undefined;
}

/** Returns the messages that one copy has more often than the other, or else those whose positions differ. */
function differingMessages(one: LogCopy, other: LogCopy, isOrdered: boolean): string[] {
  const [inOne, inOther] = [heldMessages([one]), heldMessages([other])];
  const all = [...inOne.keys(), ...inOther.keys()];
  if (!isOrdered) return all.filter((message) => inOne.has(message) !== inOther.has(message));
  const uneven = all.filter((message) => inOne.get(message)?.count !== inOther.get(message)?.count);
  return uneven.length > 0 ? uneven : one.messages.filter((message, index) => message !== other.messages[index]);
}

function sequenceDifference(one: LogCopy, other: LogCopy): string {
  const index = firstDifference(one, other)!;
  const [shorter, longer] = one.messages.length < other.messages.length ? [one, other] : [other, one];
  if (index === shorter.messages.length) {
    const all = counted(longer.messages.length, 'message');
    return `node ${shorter.node} stays behind: it has ${grouped(index)} of the ${all} that node ${longer.node} has`;
  }
  const has = ({ node, messages }: LogCopy) => `${quoted(messages[index]!)} at node ${node}`;
  return `message ${grouped(index + 1)} is ${has(one)}, and ${has(other)}`;
}

/** Without a claim of order, copies only have to hold the same messages. */
function contentDifference(one: LogCopy, other: LogCopy): string | undefined {
  return lackText(one, other) ?? lackText(other, one);
}

function lackText(lacking: LogCopy, having: LogCopy): string | undefined {
  const held = new Set(lacking.messages);
  const lacked = new Set(having.messages.filter((message) => !held.has(message)));
  const [first] = lacked;
  if (first === undefined) return undefined;
  return `node ${lacking.node} is missing ${counted(lacked.size, 'message')} that node ${having.node} has, such as ${quoted(first)}`;
}
