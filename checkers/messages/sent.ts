/** What the clients have sent to one log or queue, and which messages have to keep their order. */
import type { Operation } from '../types/findings.ts';

/** One message, with all appends of it that were not refused. */
export interface Sent {
  readonly message: string;
  /** The append that began first. */
  append: Operation;
  /** The place of that append in the history, which lists each client's operations in their order. */
  place: number;
  appends: number;
  acknowledged: number;
}

/** A message that comes after another, although it was acknowledged before the other was sent. */
export interface Late {
  readonly late: Sent;
  readonly early: Sent;
}

/** Groups the appends of one log or queue by message, in the order of the history. */
export function sentMessages(operations: readonly Operation[]): Map<string, Sent> {
  const messages = new Map<string, Sent>();
  for (const [place, append] of operations.entries()) {
    if (append.operation !== 'append' || append.outcome === 'refused') continue;
    const message = append.value!;
    const acknowledged = append.outcome === 'ok' ? 1 : 0;
    const sent = messages.get(message);
    if (sent === undefined) {
      messages.set(message, { message, append, place, appends: 1, acknowledged });
      continue;
    }
    sent.appends += 1;
    sent.acknowledged += acknowledged;
    if (append.start < sent.append.start) Object.assign(sent, { append, place });
  }
  return messages;
}

/**
 * Whether the message has a place in the order. One that was sent several times has none, since its copies look alike.
 */
export function hasPlace(sent: Sent | undefined): sent is Sent {
  return sent?.appends === 1;
}

/**
 * Finds the messages that come too late in a sequence, by real time or by their client's own order. The latter is
 * needed because two operations of one client may share a millisecond. A message without an acknowledgement is never
 * late, since its append may take effect at any time.
 *
 * @param sequence of messages that have a place, each once
 */
export function* lateMessages(sequence: Iterable<Sent>): Iterable<Late> {
  let newest: Sent | undefined;
  const newestByProcess = new Map<number, Sent>();
  for (const sent of sequence) {
    const { process, start, end } = sent.append;
    const own = newestByProcess.get(process);
    const isBehindOwn = own !== undefined && own.place > sent.place;
    if (sent.acknowledged > 0) {
      if (isBehindOwn) yield { late: sent, early: own };
      else if (newest !== undefined && newest.append.start > end!) yield { late: sent, early: newest };
    }
    if (!isBehindOwn) newestByProcess.set(process, sent);
    if (newest === undefined || start > newest.append.start) newest = sent;
  }
}
