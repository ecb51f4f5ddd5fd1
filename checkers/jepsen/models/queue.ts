/** Jepsen's `total-queue`: every enqueued message is dequeued, and no other message is. */
import { counted } from '../../../basics/counted.ts';
import type { Inspection } from '../../messages/inspection.ts';
import { inspectQueues } from '../../messages/queue.ts';
import { certainText } from '../../messages/words.ts';
import type { Operation } from '../../types/findings.ts';
import type { MessageMistake } from '../../types/messages.ts';
import {
  type Answer,
  byKey,
  type Case,
  describeCaller,
  keyPrefix,
  type ModelFinding,
  type ModelInput,
  noteOn,
  placeOf,
  summarizeCases,
  valueError,
} from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { elementsOf, textOf, type Value } from '../reading/value.ts';
import { DEFAULTS } from '../settings.ts';

/** The errors by which Jepsen's clients say that a dequeue found nothing. */
const EMPTY = /empty|exhausted/;

export function checkMessages(input: ModelInput): Answer {
  const { calls, isWhole, settings } = input;
  const { delivery = DEFAULTS.delivery, ordered = false } = settings;
  const operations = calls.flatMap(toOperations);
  // A drain that did not complete may have taken any number of messages.
  const isDrainOpen = calls.some(({ f, outcome }) => f === 'drain' && outcome === 'info');
  const isDrained =
    isWhole && !isDrainOpen && (settings.drained === true || [...byKey(calls).values()].every(endsEmpty));
  const inspection = inspectQueues(operations, { delivery, ordered: ordered && !isDrainOpen, isDrained });
  const casesOf = (mistake: MessageMistake) => casesWithAppend(inspection.cases[mistake], input);
  const { repeated, excused } = inspection.counts;
  const hidden = `${counted(excused, 'message is', 'messages are')} missing, but dequeues of unknown outcome may have taken them`;
  const isOrderOpen = ordered && isDrainOpen;
  const doubts = [
    inspection.doubt &&
      `${withoutEmptyName(inspection.doubt)}${isWhole && !isDrainOpen ? ': if it was, pass --drained' : ''}`,
    // The run that exported the history has already decided whether these messages are too many.
    excused > 0 && settings.run === undefined && hidden,
    isOrderOpen && 'a drain has an unknown outcome, so the order cannot be judged',
  ];
  return {
    claim: `${delivery}${ordered ? ', ordered' : ''}`,
    findings: [
      ...lossIn(inspection, input),
      ...summarizeCases(
        'unexpected',
        [...unexpected(operations, input), ...casesOf('neverSent')],
        'message was not sent',
        'messages were not sent',
      ),
      ...summarizeCases(
        'duplicated',
        casesOf('duplicated'),
        'message was delivered too often',
        'messages were delivered too often',
      ),
      ...summarizeCases('reordered', casesOf('reordered'), 'message is out of order', 'messages are out of order'),
    ],
    doubt: doubts.find((doubt): doubt is string => typeof doubt === 'string'),
    notes: [
      ...noteOn(
        repeated,
        'message was redelivered, which at-least-once allows',
        'messages were redelivered, which at-least-once allows',
      ),
      ...(excused > 0 && settings.run !== undefined ? [hidden] : []),
    ],
  };
}

/**
 * Converts a call into operations.
 * @param node the number of the call, by which a finding is traced back to it
 */
function toOperations(call: Call, node: number): Operation[] {
  const { f, outcome, client: process, key, start, result } = call;
  const ok = { process, key, start, end: call.end, outcome: 'ok', node } as const;
  const unknown = { ...ok, end: null, outcome: 'unknown' } as const;
  // For Jepsen a message was sent also if its enqueue failed.
  if (f === 'enqueue')
    return [{ ...(outcome === 'ok' ? ok : unknown), operation: 'append', value: toMessage(call.argument) }];
  if (outcome === 'info') return [{ ...unknown, operation: 'take', value: null }];
  if (result === null) return [];
  const taken = f === 'drain' ? elementsOf(result) : [result];
  if (taken === undefined) throw valueError(call, result, 'a vector of messages');
  return taken.map((message) => ({ ...ok, operation: 'take', value: toMessage(message) }));
}

function toMessage(value: Value): string {
  return typeof value === 'string' && value.startsWith('"') ? value.slice(1, -1) : textOf(value);
}

/** Whether one queue was drained, or found empty, after its last acknowledged enqueue. */
function endsEmpty(calls: readonly Call[]): boolean {
  const last = calls.reduce(
    (end, call) => (call.f === 'enqueue' && call.outcome === 'ok' ? Math.max(end, call.end) : end),
    -1,
  );
  return calls.some((call) => call.start > last && leavesEmpty(call));
}

function leavesEmpty({ f, outcome, result, error }: Call): boolean {
  if (f === 'drain') return outcome === 'ok';
  return f === 'dequeue' && (outcome === 'ok' ? result === null : EMPTY.test(textOf(error)));
}

/** If dequeues of unknown outcome explain a part of the missing messages, nothing shows which of them are lost. */
function lossIn({ cases: { lost }, missing, counts, isLossOpen }: Inspection, input: ModelInput): ModelFinding[] {
  const many = isLossOpen ? `messages are missing; ${certainText(lost.length, counts.excused)}` : 'messages are lost';
  return summarizeCases('lost', casesWithAppend(isLossOpen ? missing : lost, input), 'message is lost', many);
}

function casesWithAppend(cases: Inspection['cases'][MessageMistake], { calls, unit }: ModelInput): Case[] {
  return cases.flatMap(({ operations, describe }) => {
    const append = operations.find(({ operation }) => operation === 'append');
    if (append === undefined) return [];
    const call = calls[append.node]!;
    return [{ calls: [call], describe: () => `${withoutEmptyName(describe())} (enqueued in ${placeOf(call, unit)})` }];
  });
}

/** Returns the takes of messages that have no append. */
function unexpected(operations: readonly Operation[], { calls, unit }: ModelInput): Case[] {
  const identity = ({ key, value }: Operation) => `${key} ${value}`;
  const sent = new Set(operations.filter(({ operation }) => operation === 'append').map(identity));
  return operations
    .filter((take) => take.operation === 'take' && take.outcome === 'ok' && !sent.has(identity(take)))
    .map(({ node, value }) => {
      const call = calls[node]!;
      const describe = () =>
        `${keyPrefix(call.key)}${describeCaller(call, unit)} got "${value}", which nobody enqueued`;
      return { calls: [call], describe };
    });
}

function withoutEmptyName(sentence: string): string {
  return sentence.replace('the queue ""', 'the queue');
}
