/** Says each anomaly in words. A step is given by its number. */
import { counted } from '../../basics/counted.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import type { AnomalyExample, CycleLink, ListItem } from '../types/transactions.ts';
import { type Hop, PROCESS, RW, WR, WW } from './graph.ts';
import { NONE, type Steps } from './steps.ts';

const ELEMENTS_SHOWN = 4;
const STEPS_SHOWN = 6;
const LINKS_SHOWN = 12;
const DEPENDENCY_KINDS = { [WW]: 'ww', [WR]: 'wr', [RW]: 'rw', [PROCESS]: 'process', realtime: 'realtime' } as const;

export class Words {
  readonly #steps: Steps;

  constructor(steps: Steps) {
    this.#steps = steps;
  }

  unwritten(read: number, element: ListItem): AnomalyExample {
    return example(`${this.#readAround(read, element)}, but nobody appended ${element} to it.`);
  }

  duplicate(read: number, element: ListItem): AnomalyExample {
    return example(`${this.#readAround(read, element)}, which holds ${element} twice. It was appended once.`);
  }

  aborted(read: number, append: number): AnomalyExample {
    const element = this.#steps.element(append);
    return example(`${this.#readAround(read, element)}, but ${this.#who(append)}, which appended ${element}, aborted.`);
  }

  intermediate(read: number, seen: number, unseen: number): AnomalyExample {
    const [first, second] = [this.#steps.element(seen), this.#steps.element(unseen)];
    return example(
      `${this.#read(read)}, in the middle of ${this.#who(seen)}, which appended ${first} and then ${second}.`,
    );
  }

  withoutOwn(read: number, own: readonly number[]): AnomalyExample {
    const appended = listText(own.filter((append) => append < read).map((append) => this.#steps.element(append)));
    return example(`${this.#read(read)}, which does not end with ${appended}, although it had just appended that.`);
  }

  ownFuture(read: number, append: number): AnomalyExample {
    const element = this.#steps.element(append);
    return example(`${this.#readAround(read, element)}, before it appended ${element} itself.`);
  }

  changedBetween(first: number, second: number): AnomalyExample {
    const later = listText(this.#steps.list(second));
    return example(`${this.#read(first)} and then as ${later}. Its own appends do not explain the difference.`);
  }

  incompatible(first: number, second: number): AnomalyExample {
    const [one, other] = [this.#steps.list(first), this.#steps.list(second)];
    const fork = one.findIndex((element, index) => element !== other[index]);
    return example(
      `${this.#read(first, fork)}, and ${this.#who(second)} read it as ${listText(other, fork)}.`,
      'A list only grows at its end, so one of the two would have to begin with the other.',
    );
  }

  outOfTurn(read: number, first: number, second: number): AnomalyExample {
    const [earlier, later] = [this.#steps.element(first), this.#steps.element(second)];
    return example(`${this.#readAround(read, later)}, but ${this.#who(first)} appended ${earlier} before ${later}.`);
  }

  lost(append: number, finalRead: number): AnomalyExample {
    const list = listText(this.#steps.list(finalRead));
    return example(`${this.#append(append)} and committed, but after the load the list is ${list}, without it.`);
  }

  lostUpdate(first: number, second: number): AnomalyExample {
    return example(
      `${this.#read(first)}, and so did ${this.#who(second)}.`,
      'Then both appended to it and committed, so one of them changed a list that was no longer what it had read.',
    );
  }

  ambiguous(append: number): string {
    const [, key, element] = this.#steps.at(append);
    return `${element} is appended to list ${key} more than once, so reads do not tell who wrote it: give each append to a list a unique element`;
  }

  cycle(hops: readonly Hop[]): AnomalyExample {
    const shown = hops.slice(0, LINKS_SHOWN);
    const omitted = hops.length - shown.length;
    const first = this.#name(hops[0]!.source);
    const rest =
      omitted > 0 ? [`The cycle continues through ${counted(omitted, 'more transaction')}, back to ${first}.`] : [];
    const links = shown.map((hop, index) => this.#link(hop, hops.at(index - 1)!));
    return {
      sentences: [...shown.map((hop) => this.#hop(hop)), ...rest, `So ${first} comes before itself.`],
      cycle: { links, omitted },
    };
  }

  #hop({ source, target, kind, sourceStep, targetStep }: Hop): string {
    const [earlier, later] = [this.#name(source), this.#name(target)];
    const claim = `${earlier} comes before ${later}`;
    if (kind === 'realtime') return `${claim}: it ended before ${later} began.`;
    if (kind === PROCESS) return `${claim}: one session ran them in this order.`;
    if (kind === WR) return `${claim}: ${this.#append(sourceStep)}, and ${later} read that.`;
    const element = this.#steps.element(targetStep);
    if (kind === WW) return `${claim}: ${this.#append(sourceStep)}, and ${later} appended ${element} after that.`;
    return `${claim}: ${this.#read(sourceStep)}, without the ${element} that ${later} appended.`;
  }

  #link({ source, kind, sourceStep }: Hop, { targetStep }: Hop): CycleLink {
    const { steps, process } = this.#steps.transactions[source]!;
    const all = steps.map((_, index) => this.#steps.firsts[source]! + index);
    const shown = all.length <= STEPS_SHOWN ? all : all.filter((step) => step === sourceStep || step === targetStep);
    const texts = shown.map((step) => this.#stepText(step));
    if (shown.length < all.length) texts.push(`and ${counted(all.length - shown.length, 'more step')}`);
    const indexOf = (step: number) => (step === NONE ? null : shown.indexOf(step));
    return {
      name: this.#name(source),
      process,
      steps: texts,
      dependency: DEPENDENCY_KINDS[kind],
      from: indexOf(sourceStep),
      to: indexOf(targetStep),
    };
  }

  #stepText(step: number): string {
    const [kind, key, value] = this.#steps.at(step);
    if (kind === 'append') return `append ${value} to ${key}`;
    const isAnswered = this.#steps.transactionOf(step).outcome === 'ok';
    return `read ${key}: ${isAnswered ? listText(this.#steps.list(step)) : 'no answer'}`;
  }

  #append(append: number): string {
    const [, key, element] = this.#steps.at(append);
    return `${this.#who(append)} appended ${element} to list ${key}`;
  }

  #read(read: number, around?: number): string {
    return `${this.#who(read)} read list ${this.#steps.at(read)[1]} as ${listText(this.#steps.list(read), around)}`;
  }

  #readAround(read: number, element: ListItem): string {
    return this.#read(read, this.#steps.list(read).lastIndexOf(element));
  }

  #who(step: number): string {
    return this.#name(this.#steps.owners[step]!);
  }

  #name(transaction: number): string {
    const { id = transaction, process } = this.#steps.transactions[transaction]!;
    return process === FINAL_READER ? `T${id} (final read)` : `T${id}`;
  }
}

function example(...sentences: string[]): AnomalyExample {
  return { sentences };
}

/**
 * Shortens a list to `[… 7 8 9]`. It shows a few elements up to the one after the index `around`, or else the last
 * ones.
 */
function listText(list: readonly ListItem[], around = list.length): string {
  const end = Math.min(list.length, Math.max(around + 2, ELEMENTS_SHOWN));
  const begin = Math.max(0, end - ELEMENTS_SHOWN);
  return `[${[...(begin > 0 ? ['…'] : []), ...list.slice(begin, end), ...(end < list.length ? ['…'] : [])].join(' ')}]`;
}
