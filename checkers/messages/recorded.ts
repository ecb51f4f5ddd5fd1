/**
 * The final reads of logs and queues as lines of a history. A copy of a log is a `read` for each message, and then one
 * that finds nothing; a copy that could not be read is one `read` with an unknown outcome. A drain is takes, of which the
 * last finds nothing.
 */

import type { HistoryInput } from '../checker.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { eachOperation } from '../history/history.ts';
import type { Operation } from '../types/findings.ts';
import type { Inspection } from './inspection.ts';
import { inspectLogs, type LogCopy } from './log.ts';
import { inspectQueues } from './queue.ts';

/** Returns the copies that were read to their end. */
function recordedCopies(operations: readonly Operation[]): LogCopy[] {
  const copies: LogCopy[] = [];
  let messages: string[] = [];
  for (const { process, operation, key, value, outcome, node } of operations) {
    if (process !== FINAL_READER || operation !== 'read') continue;
    if (outcome === 'ok') {
      messages.push(value!);
      continue;
    }
    if (outcome === 'absent') copies.push({ node, name: key!, messages });
    messages = [];
  }
  return copies;
}

function areDrained(operations: readonly Operation[]): boolean {
  const isEmpty = new Map<string | null, boolean>();
  for (const { process, key, outcome } of operations)
    isEmpty.set(key, process === FINAL_READER && outcome === 'absent');
  return [...isEmpty.values()].every(Boolean);
}

/** Gives an append of the final reader an unknown outcome, so that a log may hold its message and need not. */
function asOptional(operation: Operation): Operation {
  const isMarker = operation.process === FINAL_READER && operation.operation === 'append';
  return isMarker ? { ...operation, outcome: 'unknown', end: null } : operation;
}

/** Judges a history in the model `log` or `queue`. */
export function inspectRecorded({ model, history, claims }: HistoryInput): Inspection {
  const operations = [...eachOperation(history)];
  if (model === 'log') return inspectLogs(operations.map(asOptional), recordedCopies(operations), claims);
  return inspectQueues(operations, { ...claims, isDrained: areDrained(operations) });
}
