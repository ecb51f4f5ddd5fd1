/** Jepsen's `set`, which judges the last read, and its `set-full`, which follows each element through all reads. */
import { counted } from '../../../basics/counted.ts';
import {
  type Answer,
  byKey,
  type Case,
  describeCaller,
  keyPrefix,
  type ModelInput,
  noteOn,
  summarizeCases,
  valueError,
} from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { elementsOf, shownValue, textOf, type Value } from '../reading/value.ts';

export function checkSet(input: ModelInput): Answer {
  const sets = new Sets(input, 'last read');
  const { unread, unreadAdds } = sets;
  const late = `${counted(unreadAdds, 'element was', 'elements were')} acknowledged after the last read began, and not read`;
  const doubt = unreadAdds > 0 ? late : undefined;
  return { ...sets.answer(), doubt: unread === undefined ? doubt : `${keyPrefix(unread)}the set was never read` };
}

export function checkFullSet(input: ModelInput): Answer {
  const sets = new Sets(input, 'all reads');
  const { findings, notes } = sets.answer();
  return {
    findings,
    doubt: sets.withoutStable === undefined ? undefined : `${keyPrefix(sets.withoutStable)}no element was ever read`,
    notes: [
      ...notes,
      ...noteOn(sets.unreadAdds, 'acknowledged element was never read', 'acknowledged elements were never read'),
      ...noteOn(
        sets.stale,
        'element was missing from a read and came back',
        'elements were missing from a read and came back',
      ),
    ],
  };
}

/** What is known about one element. */
interface Element {
  /** The add that was acknowledged first; without one, any that did not fail. */
  add: Call;
  /** The add or the read that showed first that the element is there. */
  known: Call | undefined;
  /** The read that began last among those that have it. */
  present: Call | undefined;
  /** The number of reads that have it and began after it was known. */
  laterReads: number;
}

class Sets {
  readonly #input: ModelInput;
  readonly #lost: Case[] = [];
  readonly #unexpected: Case[] = [];
  #failedButRead = 0;
  #repeated = 0;
  /** The key of a set of which no read was answered. */
  unread: string | undefined;
  /** The key of a set whose last read holds no added element. */
  withoutStable: string | undefined;
  /** The number of acknowledged elements after which no read began. */
  unreadAdds = 0;
  stale = 0;

  constructor(input: ModelInput, judged: 'last read' | 'all reads') {
    this.#input = input;
    for (const [key, calls] of byKey(input.calls)) {
      const reads = calls.filter(({ f, outcome }) => f === 'read' && outcome === 'ok').sort((a, b) => a.end - b.end);
      if (reads.length === 0) this.unread ??= key;
      this.#judge(key, elementsAdded(calls), judged === 'last read' ? reads.slice(-1) : reads);
    }
  }

  answer(): Answer {
    const { isWhole } = this.#input;
    const { length: missing } = this.#lost;
    return {
      findings: [
        // In the part that is cut off, a later read may have the elements again.
        ...summarizeCases('lost', isWhole ? this.#lost : [], 'element is lost', 'elements are lost'),
        ...summarizeCases('unexpected', this.#unexpected, 'element was never added', 'elements were never added'),
      ],
      notes: [
        ...noteOn(
          isWhole ? 0 : missing,
          'element is missing from the last read',
          'elements are missing from the last read',
        ),
        ...noteOn(
          this.#failedButRead,
          'element was read although its add failed',
          'elements were read although their adds failed',
        ),
        ...noteOn(this.#repeated, 'read has an element twice', 'reads have an element twice'),
      ],
    };
  }

  /** @param reads in the order of their ends */
  #judge(key: string, elements: ReadonlyMap<Identity, Element>, reads: readonly Call[]): void {
    const unexpected = new Set<Identity>();
    for (const read of reads) this.#takeRead(read, elements, unexpected);
    const byStart = reads.toSorted((a, b) => a.start - b.start);
    const last = byStart.at(-1);
    let stable = 0;
    for (const { add, known, present, laterReads } of elements.values()) {
      if (present !== undefined && add.outcome === 'fail') this.#failedButRead++;
      if (known === undefined) continue;
      if (last !== undefined && present === last) {
        stable++;
        if (laterReads < countBegunAfter(byStart, known.end)) this.stale++;
      } else if (last === undefined || last.start < known.end) this.unreadAdds += present === undefined ? 1 : 0;
      else this.#lost.push(this.#loss(add, known, last));
    }
    if (stable === 0) this.withoutStable ??= key;
  }

  #takeRead(read: Call, elements: ReadonlyMap<Identity, Element>, unexpected: Set<Identity>): void {
    const values = read.result === null ? [] : elementsOf(read.result);
    if (values === undefined) throw valueError(read, read.result, 'a set or a vector');
    const identities = new Set(values.map(identityOf));
    if (identities.size < values.length) this.#repeated++;
    for (const identity of identities) {
      const element = elements.get(identity);
      if (element === undefined) {
        if (!unexpected.has(identity)) this.#unexpected.push(this.#unexpectedCase(read, identity));
        unexpected.add(identity);
        continue;
      }
      if (element.known === undefined || read.end < element.known.end) element.known = read;
      if (element.present === undefined || read.start >= element.present.start) element.present = read;
      if (read.start > element.known.end) element.laterReads++;
    }
  }

  #loss(add: Call, known: Call, last: Call): Case {
    const { unit } = this.#input;
    const describe = () => {
      const shown = `${describeCaller(known, unit)} ${known === add ? 'added' : 'read'} ${shownValue(add.argument)}`;
      return `${keyPrefix(add.key)}${shown}, but the last read, by ${describeCaller(last, unit)}, lacks it`;
    };
    return { calls: [known, last], describe };
  }

  #unexpectedCase(read: Call, identity: Identity): Case {
    const describe = () =>
      `${keyPrefix(read.key)}${describeCaller(read, this.#input.unit)} read ${shownValue(identity)}`;
    return { calls: [read], describe };
  }
}

type Identity = number | string;

function identityOf(value: Value): Identity {
  return typeof value === 'number' ? value : textOf(value);
}

function elementsAdded(calls: readonly Call[]): Map<Identity, Element> {
  const elements = new Map<Identity, Element>();
  for (const add of calls) {
    if (add.f !== 'add') continue;
    const identity = identityOf(add.argument);
    const earlier = elements.get(identity);
    const known = add.outcome === 'ok' ? add : undefined;
    const isBetter =
      earlier?.known === undefined ? add.outcome !== 'fail' : known !== undefined && add.end < earlier.add.end;
    if (earlier === undefined || isBetter) elements.set(identity, { add, known, present: undefined, laterReads: 0 });
  }
  return elements;
}

/** @param reads in the order of their starts */
function countBegunAfter(reads: readonly Call[], position: number): number {
  let [low, high] = [0, reads.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (reads[middle]!.start > position) high = middle;
    else low = middle + 1;
  }
  return reads.length - low;
}
