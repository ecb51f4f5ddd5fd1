/** The checkers of logs and queues. Each reports its own kinds of mistake, so that a caller can tell them apart. */

import { counted, grouped } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { type Dated, type HistoryChecker, type HistoryInput, type NoResult, summarize } from '../checker.ts';
import { withoutWrites } from '../history/answered.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { READ, UNKNOWN } from '../history/history.ts';
import { isNode } from '../history/nodes.ts';
import { inspectRecorded } from '../messages/recorded.ts';
import { certainText, excusedText, mistakeText } from '../messages/words.ts';
import type { MessageMistake, MessagesRecord } from '../types/messages.ts';

/** Takes with an unknown outcome hide a loss. A pass needs them to explain at most this share of the messages. */
const EXCUSED_SHARE_MAX = 0.05;

type MessageChecker = HistoryChecker<MessagesRecord>;

interface Aspect extends Pick<MessageChecker, 'name' | 'models' | 'title'> {
  readonly mistakes: readonly MessageMistake[];
  /** The noun for its cases, such as `lost messages`. */
  readonly noun: string;
  /** Returns the summary if nothing is wrong. */
  cleanText(result: MessagesRecord): string;
  /** Returns the summary if something is wrong. Default: the count of each mistake. */
  wrongText?(result: MessagesRecord): string;
  whyVacuous?(input: HistoryInput): NoResult | undefined;
}

function messageChecker({ mistakes, noun, cleanText, wrongText, whyVacuous, ...members }: Aspect): MessageChecker {
  const text =
    wrongText ??
    ((result: MessagesRecord) =>
      listText(mistakes.flatMap((each) => (result[each]?.count ? mistakeText(each, result[each].count) : []))));
  const found = (result: MessagesRecord) => mistakes.reduce((sum, each) => sum + (result[each]?.count ?? 0), 0);
  return {
    ...members,
    input: 'final reads',
    check(input) {
      const inspection = inspectRecorded(input);
      if (input.mark !== undefined) inspection.mark(mistakes, input.mark);
      return inspection.record(mistakes);
    },
    whyVacuous: (input) => withoutWrites(input) ?? whyVacuous?.(input),
    tally: (result) => ({
      noun,
      found: found(result),
      ...(isLossOpen(result) && { isLowerBound: true }),
      checked: result.operations,
      undecided: result.reason,
    }),
    summary(result) {
      const isClean = found(result) === 0;
      const line = isClean ? cleanText(result) : text(result);
      return summarize(result.reason === null ? isClean : 'unknown', result, { line });
    },
    finding(result) {
      const count = found(result);
      const dated = mistakes.map((each) => datesOf(each, result)).find(Boolean);
      return count === 0 ? null : { text: text(result), count, dated };
    },
    examples(result) {
      const { missing } = result;
      if (missing !== undefined) return { title: 'Missing messages', items: missing.examples, total: missing.count };
      return {
        title: `${noun[0]!.toUpperCase()}${noun.slice(1)}`,
        items: mistakes.flatMap((each) => result[each]?.examples ?? []),
        total: found(result),
      };
    },
  };
}

function datesOf(mistake: MessageMistake, result: MessagesRecord): Dated | undefined {
  const occurrences = result[mistake]?.occurrences;
  if (occurrences === undefined) return undefined;
  if (mistake === 'lost' && isLossOpen(result))
    return { occurrences: result.missing?.occurrences ?? occurrences, verb: 'acknowledged', lead: missingLead(result) };
  if (mistake === 'lost') return { occurrences, verb: 'acknowledged' };
  if (mistake === 'neverSent') return { occurrences, verb: 'seen' };
  if (mistake !== 'disagreeing') return { occurrences, verb: 'sent' };
  const messages = occurrences.moments.reduce((sum, { count }) => sum + count, 0);
  return { occurrences, verb: 'sent', subject: `their copies differ in ${counted(messages, 'message')}` };
}

/** Returns a clause such as `150 of 900 acknowledged messages are lost`. */
function lossText(result: MessagesRecord): string {
  const { count } = result.lost!;
  if (isLossOpen(result)) return `${missingLead(result).text}; ${certainText(count, result.excused)}`;
  return `${shareText(count, result)} lost`;
}

/** Whether more messages are missing than are certainly lost. */
function isLossOpen({ lost, excused }: MessagesRecord): boolean {
  return lost !== undefined && lost.count > 0 && excused > 0;
}

function missingLead(result: MessagesRecord): NonNullable<Dated['lead']> {
  const count = result.lost!.count + result.excused;
  return { text: `${shareText(count, result)} missing`, count };
}

function shareText(count: number, { acknowledged }: MessagesRecord): string {
  return `${grouped(count)} of ${counted(acknowledged, 'acknowledged message')} ${count === 1 ? 'is' : 'are'}`;
}

function whyLossIsHidden(input: HistoryInput): NoResult | undefined {
  if (input.model !== 'queue') return undefined;
  const { excused, acknowledged } = inspectRecorded(input).counts;
  if (excused <= EXCUSED_SHARE_MAX * acknowledged) return undefined;
  return {
    problem: `${excusedText(excused)}, or be lost; a pass allows that for at most ${EXCUSED_SHARE_MAX * 100} % of the ${grouped(acknowledged)} acknowledged ones`,
    lacks: 'answered takes',
  };
}

function whyNothingCompared({ history, claims }: HistoryInput): NoResult | undefined {
  if (claims.convergesWithinSeconds === 'never')
    return { problem: 'the nodes are not claimed to converge', isNotAsked: true };
  const { length, processes, kinds, outcomes, nodes, keys } = history;
  /** The first node at which each log was read. With shards, the logs lie on different nodes. */
  const readAt = new Map<number, number>();
  let hasCopies = false;
  for (let row = 0; row < length; row++) {
    if (processes[row] !== FINAL_READER || kinds[row] !== READ) continue;
    if (outcomes[row] === UNKNOWN) return { problem: `node ${nodes[row]} runs, but its logs could not be read` };
    if (!readAt.has(keys[row]!)) readAt.set(keys[row]!, nodes[row]!);
    hasCopies ||= readAt.get(keys[row]!) !== nodes[row];
  }
  if (hasCopies) return undefined;
  const read = [...new Set(readAt.values())];
  const why = read.length > 1 || !read.every(isNode) ? 'only one copy of each log was read' : 'there is only one node';
  return { problem: `${why}, so there is nothing to compare`, isNotAsked: true };
}

export const messageDelivery = messageChecker({
  name: 'message_delivery',
  models: ['log', 'queue'],
  title: 'Message delivery',
  mistakes: ['lost'],
  noun: 'lost messages',
  cleanText: (result) => [lossText(result), excusedText(result.excused)].filter(Boolean).join('; '),
  wrongText: lossText,
  whyVacuous: whyLossIsHidden,
});

export const messageIntegrity = messageChecker({
  name: 'message_integrity',
  models: ['log', 'queue'],
  title: 'Message integrity',
  mistakes: ['duplicated', 'neverSent'],
  noun: 'unexpected messages',
  cleanText: ({ repeated }) =>
    repeated === 0
      ? 'no duplicate or unexpected messages'
      : `no unexpected messages; ${counted(repeated, 'duplicate')}, which at-least-once allows`,
});

export const messageOrder = messageChecker({
  name: 'message_order',
  models: ['log', 'queue'],
  title: 'Message order',
  mistakes: ['reordered'],
  noun: 'messages out of order',
  cleanText: () => 'no message is out of order',
  whyVacuous: ({ claims }) =>
    claims.ordered === false ? { problem: 'no order is claimed', isNotAsked: true } : undefined,
});

export const logAgreement = messageChecker({
  name: 'log_agreement',
  models: ['log'],
  title: 'Log agreement',
  mistakes: ['disagreeing'],
  noun: 'logs that differ',
  cleanText: ({ names }) => `the nodes agree on ${counted(names, 'log')}`,
  whyVacuous: whyNothingCompared,
});
