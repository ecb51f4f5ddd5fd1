import { compare, type Entry, type Properties, type PropertyValue } from './operation.ts';

/** The current state of an element. */
export interface ElementState {
  readonly type: string;
  readonly properties: Properties;
  readonly from?: string;
  readonly to?: string;
  /** The latest wall-clock time among the operations that make up this state. */
  readonly written: number;
  /** Total length of the operations that make up this state. It approximates the element's length in a response. */
  readonly characters: number;
}

/** The operations on an element from one removal to the next. */
interface Life {
  /** See `Operation.life`. */
  readonly name: string;
  /** The last removal. Once a life has ended, only this entry is kept. */
  removal: Entry | null;
  /** The last creation. Several nodes may have created it without knowing of each other. */
  creation: Entry | null;
  /** The changes, in operation order. */
  changes: readonly Entry[];
}

const NONE: readonly never[] = [];

/**
 * A node or edge, computed from the set of operations on it, in any order. Each operation belongs to the life that its author saw (`Operation.life`). A
 * removal ends that life, and operations whose authors did not know of the removal do not bring it back. Of the creations in lives that have not ended the
 * last one counts, with the last change of each property. Operations that no longer matter are dropped. Which ones these are depends only on the set, so
 * nodes that have received the same operations keep the same.
 */
export class Element {
  /** Most elements have one. Lists are replaced and never grow, so that they take no spare room. */
  #lives: readonly Life[] = NONE;
  #state: ElementState | null | undefined;

  /** @returns operations that are no longer needed: the entry itself if it changes nothing */
  apply(entry: Entry): readonly Entry[] {
    const { life: name, action } = entry.operation;
    let life = this.#lives.find((each) => each.name === name);
    if (life === undefined) {
      life = { name, removal: null, creation: null, changes: NONE };
      this.#lives = this.#lives.concat(life);
    }
    const { removal, creation, changes } = life;
    if (action === 'remove') {
      if (removal !== null && compare(entry, removal) < 0) return [entry];
      life.removal = entry;
      life.creation = null;
      life.changes = NONE;
      this.#state = undefined;
      return [removal, creation, ...changes].filter((it) => it !== null);
    }
    if (removal !== null) return [entry];
    this.#state = undefined;
    if (action === 'change') return addChange(life, entry);
    if (creation !== null && compare(entry, creation) < 0) return [entry];
    life.creation = entry;
    return creation === null ? [] : [creation];
  }

  /** Null when it was removed, or when nothing but changes of it is known. */
  get state(): ElementState | null {
    if (this.#state === undefined) this.#state = resolve(this.creation, this.#changes());
    return this.#state;
  }

  /** The `put` that made what is there; null when nothing is. */
  get creation(): Entry | null {
    return this.#alive()[0]?.creation ?? null;
  }

  /** Names of the lives that are not over: more than one, when several made it again without knowing of each other. The last one comes first. */
  get lives(): readonly string[] {
    return this.#alive().map(({ name }) => name);
  }

  /** The life that begins when it is made now: after the last removal that is known. */
  get nextLife(): string {
    const removals = this.#lives.flatMap(({ removal }) => removal ?? []);
    return removals.sort(compare).at(-1)?.hash ?? '';
  }

  /** Names of all properties, including removed ones. */
  get propertyNames(): ReadonlySet<string> {
    return new Set([this.creation, ...this.#changes()].flatMap((entry) => (entry === null ? [] : namesIn(entry))));
  }

  /** The operations that still matter. */
  get entries(): readonly Entry[] {
    return this.#lives
      .flatMap(({ removal, creation, changes }) => [removal, creation, ...changes])
      .filter((entry) => entry !== null);
  }

  get hasRemovals(): boolean {
    return this.#lives.some(({ removal }) => removal !== null);
  }

  get isEmpty(): boolean {
    return this.#lives.length === 0;
  }

  /** Forgets removals up to a time. @returns them */
  forget(time: number): readonly Entry[] {
    const isOld = ({ removal }: Life) => removal !== null && removal.operation.time <= time;
    const forgotten = this.#lives.filter(isOld).map(({ removal }) => removal!);
    if (forgotten.length > 0) this.#lives = this.#lives.filter((life) => !isOld(life));
    return forgotten;
  }

  /** Lives that were begun and are not over, the last one first. */
  #alive(): readonly Life[] {
    const alive = this.#lives.filter(({ creation }) => creation !== null);
    return alive.length < 2 ? alive : alive.sort((a, b) => compare(b.creation!, a.creation!));
  }

  /** In their order. */
  #changes(): readonly Entry[] {
    const alive = this.#alive();
    return alive.length === 1 ? alive[0]!.changes : alive.flatMap(({ changes }) => changes).sort(compare);
  }
}

/** @returns changes that later ones have replaced in every property */
function addChange(life: Life, entry: Entry): readonly Entry[] {
  const place = life.changes.findIndex((change) => compare(change, entry) > 0);
  life.changes = life.changes.toSpliced(place < 0 ? life.changes.length : place, 0, entry);
  const later = new Set<string>();
  const dropped = new Set<Entry>();
  for (const change of life.changes.toReversed()) {
    const names = namesIn(change);
    if (names.every((name) => later.has(name))) dropped.add(change);
    for (const name of names) later.add(name);
  }
  if (dropped.size > 0) life.changes = life.changes.filter((change) => !dropped.has(change));
  return [...dropped];
}

function resolve(creation: Entry | null, changes: readonly Entry[]): ElementState | null {
  const operation = creation?.operation;
  if (operation?.action !== 'put') return null;
  const { type, from, to } = operation;
  const ends = from === undefined ? {} : { from, to: to! };
  let { written } = operation;
  let characters = creation!.text.length;
  if (changes.length === 0) return { type, properties: operation.properties, ...ends, written, characters };
  const properties = new Map<string, PropertyValue>(Object.entries(operation.properties));
  for (const { operation: change, text } of changes) {
    if (change.action !== 'change') continue;
    written = Math.max(written, change.written);
    characters += text.length;
    for (const [name, value] of Object.entries(change.properties))
      if (value === null) properties.delete(name);
      else properties.set(name, value);
  }
  return { type, properties: Object.fromEntries(properties), ...ends, written, characters };
}

function namesIn({ operation }: Entry): readonly string[] {
  return operation.action === 'remove' ? [] : Object.keys(operation.properties);
}
