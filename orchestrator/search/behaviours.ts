/**
 * What the trials have shown of the system: the patterns in its logs, its system calls and its changes of roles. A search goes on from
 * the experiments that showed something new, and leaves for last those that only repeated what it knew.
 */
import type { TrialResult } from '../model/trial.ts';
import type { Design } from './design.ts';
import { type EventPoint, eventsIn, keyOfEvent } from './list/events.ts';
import { type Experiment, idBefore } from './list/experiment.ts';

export interface SavedBehaviours {
  /** For each behaviour, the number of experiments that showed it. */
  readonly shown?: Readonly<Record<string, number>>;
  /** Each behaviour together with the kinds of fault under which it was shown. */
  readonly shownUnder?: readonly string[];
  /** The log patterns that need no fault. */
  readonly routine?: readonly string[];
  /** By the id of an experiment: what those that continue it gain or lose in rank. */
  readonly interest?: Readonly<Record<string, number>>;
  readonly events?: readonly EventPoint[];
}

const RANKS = { new: -0.5, repeated: 2 };
/** Bounds the memory, and the list, for a system that logs ever new words. */
const BEHAVIOURS_MAX = 2000;

export class Behaviours {
  readonly #shown: Map<string, number>;
  readonly #shownUnder: Set<string>;
  readonly #routine: Set<string>;
  readonly #interest: Map<string, number>;
  readonly #events: Map<string, EventPoint>;
  readonly #idsBefore = new WeakMap<Experiment, string>();

  constructor({ shown = {}, shownUnder, routine, interest = {}, events = [] }: SavedBehaviours = {}) {
    this.#shown = new Map(Object.entries(shown));
    this.#shownUnder = new Set(shownUnder);
    this.#routine = new Set(routine);
    this.#interest = new Map(Object.entries(interest));
    this.#events = new Map(events.map((event) => [keyOfEvent(event), event]));
  }

  /** Notes what the trial of a covered experiment has shown. */
  add(experiment: Experiment, design: Design, result: TrialResult): void {
    const kinds = design.faults.map(({ kind }) => kind).join();
    const shown = behavioursIn(result).filter((each) => this.#shown.has(each) || this.#shown.size < BEHAVIOURS_MAX);
    // A power failure logs what a kill does, and yet leaves other damage. So only the same kinds of fault repeat each other.
    const under = shown.map((each) => `${kinds} ${each}`);
    const repeats = under.length > 0 && under.every((each) => this.#shownUnder.has(each));
    const isNew = shown.some((each) => !this.#shown.has(each));
    if (isNew || repeats) this.#interest.set(experiment.id, isNew ? RANKS.new : RANKS.repeated);
    for (const each of shown) this.#shown.set(each, (this.#shown.get(each) ?? 0) + 1);
    for (const each of under) this.#shownUnder.add(each);
    const firstFaultMs = Math.min(...(result.injections ?? []).flatMap(({ atMs }) => atMs ?? []));
    const logged = result.logged?.filter(({ pattern }) => this.#shown.has(pattern)) ?? [];
    for (const { pattern, fromMs } of logged) if (fromMs >= 0 && fromMs < firstFaultMs) this.#routine.add(pattern);
    for (const event of eventsIn(experiment, design, { ...result, logged })) {
      const known = this.#events.get(keyOfEvent(event));
      if (known === undefined || event.rank < known.rank - 1) this.#events.set(keyOfEvent(event), event);
    }
  }

  /** Returns what a pair or a triple gains or loses in rank, by what its earlier steps have shown. */
  rankOf(experiment: Experiment): number {
    if (experiment.steps.length < 2 || experiment.stage === 'replays' || experiment.stage === 'events') return 0;
    return this.#interest.get(this.#idsBefore.getOrInsertComputed(experiment, idBefore)) ?? 0;
  }

  /** Returns the events that need a fault. A line that many experiments show loses rank, since other faults will meet it anyway. */
  events(): EventPoint[] {
    return [...this.#events.values()].flatMap((event) => {
      if (!('log' in event.when)) return event;
      const { log } = event.when;
      return this.#routine.has(log) ? [] : { ...event, rank: event.rank + Math.log2(this.#shown.get(log)!) / 2 };
    });
  }

  toSave(): SavedBehaviours {
    return {
      shown: Object.fromEntries(this.#shown),
      shownUnder: [...this.#shownUnder],
      routine: [...this.#routine],
      interest: Object.fromEntries(this.#interest),
      events: [...this.#events.values()],
    };
  }
}

function behavioursIn({ logged = [], nodeCalls = [], roleChanges = [], injections = [] }: TrialResult): string[] {
  const struck = new Set(injections.flatMap(({ nodes }) => nodes));
  const roles = [...Map.groupBy(roleChanges, ({ node }) => node)].map(
    ([node, changes]) => `${struck.has(node) ? 'target' : 'other'}: ${changes.map(({ role }) => role).join(', ')}`,
  );
  return [
    ...new Set([
      ...logged.map(({ pattern }) => pattern),
      ...nodeCalls.map(({ call, file }) => `${call} of ${file}`),
      ...roles,
    ]),
  ];
}
