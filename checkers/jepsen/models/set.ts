/** Jepsen's `set`, which judges the last read, and its `set-full`, which follows each element through all reads, as Maelstrom's `broadcast` does. */
import { counted } from '../../../basics/counted.ts';
import { firstWhere } from '../../../basics/first_where.ts';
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
  return followElements(new Sets(input, 'all reads'), input);
}

/** Maelstrom judges its broadcast as a `set-full`. That asks only the node that is read last, and this asks each. */
export function checkBroadcast(input: ModelInput): Answer {
  return followElements(new Sets(input, 'all reads, and each final one'), input);
}

function followElements(sets: Sets, { settings: { linearizable } }: ModelInput): Answer {
  const { findings, notes } = sets.answer();
  const [one, many] = ['element was', 'elements were'].map((noun) => `${noun} missing from a read and came back`) as [
    string,
    string,
  ];
  const hint = ' (--linearizable forbids that)';
  return {
    ...(linearizable && { claim: 'linearizable' }),
    findings: [...findings, ...summarizeCases('stale', linearizable ? sets.stale : [], one, many)],
    doubt: sets.withoutStable === undefined ? undefined : `${keyPrefix(sets.withoutStable)}no element was ever read`,
    notes: [
      ...notes,
      ...noteOn(sets.unreadAdds, 'acknowledged element was never read', 'acknowledged elements were never read'),
      ...noteOn(linearizable ? 0 : sets.stale.length, one + hint, many + hint),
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
  /** The elements that the last read has, and that a read lacks which began after they were known. */
  readonly stale: Case[] = [];

  constructor(input: ModelInput, judged: 'last read' | 'all reads' | 'all reads, and each final one') {
    this.#input = input;
    for (const [key, calls] of byKey(input.calls)) {
      const reads = calls.filter(({ f, outcome }) => f === 'read' && outcome === 'ok').sort((a, b) => a.end - b.end);
      if (reads.length === 0) this.unread ??= key;
      const finals = judged === 'all reads, and each final one' ? finalReads(reads) : [];
      this.#judge(key, elementsAdded(calls), judged === 'last read' ? reads.slice(-1) : reads, finals);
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
  #judge(
    key: string,
    elements: ReadonlyMap<Identity, Element>,
    reads: readonly Call[],
    finals: readonly FinalRead[],
  ): void {
    const unexpected = new Set<Identity>();
    for (const read of reads) this.#takeRead(read, elements, unexpected);
    const byStart = reads.toSorted((a, b) => a.start - b.start);
    const last = byStart.at(-1);
    let stable = 0;
    for (const [identity, { add, known, present, laterReads }] of elements) {
      if (present !== undefined && add.outcome === 'fail') this.#failedButRead++;
      if (known === undefined) continue;
      const final = finals.find(({ read, identities }) => read.start > known.end && !identities.has(identity));
      if (final !== undefined) this.#lost.push(this.#absence(add, known, 'a final read', final.read));
      else if (last !== undefined && present === last) {
        stable++;
        if (laterReads < countBegunAfter(byStart, known.end)) this.stale.push(this.#staleCase(add, known, byStart));
      } else if (last === undefined || last.start < known.end) this.unreadAdds += present === undefined ? 1 : 0;
      else this.#lost.push(this.#absence(add, known, 'the last read', last));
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

  /** The read that lacks the element is looked for only if the case is shown. */
  #staleCase(add: Call, known: Call, reads: readonly Call[]): Case {
    const lacks = (read: Call) => read.start > known.end && !identitiesIn(read).has(identityOf(add.argument));
    const absence = () => this.#absence(add, known, 'a later read', reads.find(lacks)!);
    return {
      get calls() {
        return absence().calls;
      },
      describe: () => absence().describe(),
    };
  }

  #absence(add: Call, known: Call, which: string, read: Call): Case {
    const { unit } = this.#input;
    const describe = () => {
      const shown = `${describeCaller(known, unit)} ${known !== add ? 'read' : add.f === 'add' ? 'added' : add.f} ${shownValue(add.argument)}`;
      return `${keyPrefix(add.key)}${shown}, but ${which}, by ${describeCaller(read, unit)}, does not have it`;
    };
    return { calls: [known, read], describe };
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

function identitiesIn({ result }: Call): Set<Identity> {
  return new Set(elementsOf(result)?.map(identityOf));
}

interface FinalRead {
  readonly read: Call;
  readonly identities: ReadonlySet<Identity>;
}

/** Returns the last read with `:final?` of each process. */
function finalReads(reads: readonly Call[]): FinalRead[] {
  const lastOfProcess = new Map(reads.filter(({ isFinal }) => isFinal).map((read) => [read.client, read]));
  return [...lastOfProcess.values()].map((read) => ({ read, identities: identitiesIn(read) }));
}

function elementsAdded(calls: readonly Call[]): Map<Identity, Element> {
  const elements = new Map<Identity, Element>();
  for (const add of calls) {
    if (add.f === 'read') continue;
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
  return reads.length - firstWhere(reads, ({ start }) => start > position);
}
