/**
 * Judges the appends and takes of queues. Apart from sorting, the time is linear.
 *
 * The conditions are those of Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs" (CONCUR 2013),
 * except that a take may find a queue empty at any time. A take with an unknown outcome may have removed one message,
 * at any time after its start.
 */
import { counted, grouped } from '../../basics/counted.ts';
import type { Operation } from '../types/findings.ts';
import type { MessagesResult } from '../types/messages.ts';
import { Inspection, type MessageClaims } from './inspection.ts';
import { type Overtaken, overtakenMessages } from './overtaken.ts';
import { type Sent, sentMessages } from './sent.ts';
import { quoted, sentBeforeText, times } from './words.ts';

export interface QueueOptions extends MessageClaims {
  /** Whether the queues were emptied after the last append. Otherwise a missing message may still be in its queue. */
  readonly isDrained: boolean;
}

interface Queue {
  /** The name for use in a sentence: `the queue "jobs"`. */
  readonly text: string;
  readonly sent: ReadonlyMap<string, Sent>;
  /** The takes that returned each message. */
  readonly taken: ReadonlyMap<string, readonly Operation[]>;
  /** The starts of the takes with an unknown outcome, earliest first. */
  readonly unknownStarts: Float64Array;
}

/**
 * Checks the appends and takes of queues, and ignores other operations.
 * @param operations those of each client in their order
 */
export function checkQueue(operations: readonly Operation[], options: QueueOptions): MessagesResult {
  return inspectQueues(operations, options).result();
}

export function inspectQueues(operations: readonly Operation[], options: QueueOptions): Inspection {
  const inspection = new Inspection(options);
  const ofQueues = operations.filter(({ operation }) => operation === 'append' || operation === 'take');
  inspection.counts.operations = ofQueues.length;
  for (const [name, ofQueue] of Map.groupBy(ofQueues, ({ key }) => key!)) {
    const takes = ofQueue.filter(({ operation }) => operation === 'take');
    const answered = takes.filter(({ outcome }) => outcome === 'ok');
    const unknown = takes.filter(({ outcome }) => outcome === 'unknown');
    const queue: Queue = {
      text: `the queue ${quoted(name)}`,
      sent: sentMessages(ofQueue),
      taken: Map.groupBy(answered, ({ value }) => value!),
      unknownStarts: Float64Array.from(unknown, ({ start }) => start).sort(),
    };
    inspection.counts.names += 1;
    inspectTaken(inspection, queue);
    const overtaken = inspection.isOrdered ? overtakenMessages(queue.sent, queue.taken, answered) : [];
    inspectMissing(inspection, queue, overtaken, options.isDrained);
  }
  inspection.missing.sort((one, other) => one.operations[0]!.start - other.operations[0]!.start);
  return inspection;
}

function inspectTaken(inspection: Inspection, { text, sent, taken }: Queue): void {
  const { counts, cases } = inspection;
  counts.delivered += taken.size;
  for (const [message, takes] of taken) {
    const gave = () => `${text} gave ${quoted(message)}`;
    const { append, appends = 0 } = sent.get(message) ?? {};
    if (append === undefined)
      cases.neverSent.push({ operations: takes.slice(0, 1), describe: () => `${gave()}, which nobody sent to it` });
    else if (takes.some(({ end }) => end! < append.start))
      cases.neverSent.push({ operations: [append], describe: () => `${gave()} before it was sent` });
    else if (takes.length > appends) {
      const describe = () => `${gave()} ${times(takes.length)}, but it was sent ${times(appends)}`;
      inspection.repeat({ operations: [append], describe });
    }
  }
}

/**
 * Lets each take with an unknown outcome explain one message: one that is missing, or under `at-least-once` one that is
 * late because it was delivered a second time. For an overtaken message, the take must have begun in time.
 */
function inspectMissing(inspection: Inspection, queue: Queue, overtaken: readonly Overtaken[], isDrained: boolean) {
  const { counts, cases } = inspection;
  const { sent, taken, unknownStarts } = queue;
  const missing: Sent[] = [];
  for (const each of sent.values()) {
    counts.acknowledged += each.acknowledged;
    for (let count = taken.get(each.message)?.length ?? 0; count < each.acknowledged; count++) missing.push(each);
  }
  const isOvertaken = new Set(overtaken.map(({ late }) => late));
  const atAnyTime = isDrained ? missing.filter((each) => !isOvertaken.has(each)) : [];
  const spare = unknownStarts.subarray(0, Math.max(0, unknownStarts.length - atAnyTime.length));
  const isMissing = ({ late }: Overtaken) => !taken.has(late.message);
  const unexplained = findUnexplained(overtaken, spare, (each) => inspection.allowsRepeats || isMissing(each));

  const beyond = Math.max(0, missing.length - unknownStarts.length);
  counts.excused += missing.length - beyond;
  if (!isDrained && beyond > 0)
    inspection.doubt ??= `${queue.text} was not drained, so ${counted(beyond, 'message')} may be lost or still in it`;
  const candidates = [
    ...unexplained.filter(isMissing).map(({ late }) => late),
    ...atAnyTime.slice(unknownStarts.length),
  ];
  const lost = isDrained ? candidates.slice(candidates.length - beyond) : [];
  const caseOf = ({ append, message }: Sent) => ({
    operations: [append],
    describe: () => missingText(queue, message, missing.length),
    isCertain: unknownStarts.length === 0,
  });
  for (const each of lost) cases.lost.push(caseOf(each));
  if (isDrained) for (const each of missing) inspection.missing.push(caseOf(each));

  const isLost = new Set(lost);
  for (const pair of unexplained.filter(({ late }) => !isLost.has(late))) {
    const describe = () => overtakenText(queue, pair, isDrained && isMissing(pair));
    cases.reordered.push({ operations: [pair.late.append], describe });
  }
}

/**
 * Returns the overtaken messages that no take explains. The earliest take goes to the message that needs one first,
 * which explains as many as possible.
 */
function findUnexplained(
  overtaken: readonly Overtaken[],
  unknownStarts: Float64Array,
  canBeExplained: (each: Overtaken) => boolean,
): Overtaken[] {
  const unexplained: Overtaken[] = [];
  let used = 0;
  for (const each of overtaken.toSorted((a, b) => a.by - b.by)) {
    if (used < unknownStarts.length && unknownStarts[used]! <= each.by && canBeExplained(each)) used += 1;
    else unexplained.push(each);
  }
  return unexplained;
}

function overtakenText({ text }: Queue, pair: Overtaken, isMissing: boolean): string {
  const overtaken = `${sentBeforeText(pair)}, but ${text} gave ${quoted(pair.early.message)} first`;
  if (!isMissing) return overtaken;
  return `${overtaken}; ${quoted(pair.late.message)} is missing, so it is lost, or went late to a take with an unknown outcome`;
}

function missingText({ text, unknownStarts: { length: unknown } }: Queue, message: string, missing: number): string {
  const never = `${quoted(message)} was acknowledged, but ${text} never delivered it`;
  if (unknown === 0) return never;
  if (unknown >= missing) return `${never}; a take with an unknown outcome may have removed it`;
  return `${never}; of its ${grouped(missing)} missing messages, takes with an unknown outcome explain only ${grouped(unknown)}`;
}
