/**
 * Decides whether a subset of a register's operations proves a violation by itself. For that, removing the others from
 * a valid order of all must leave a valid order. Observations can always go. A write has to stay if a kept operation
 * may owe its outcome to it, which it cannot
 *
 * - if the write began after that operation ended;
 * - if it ended before all kept operations began, and so only set their initial state;
 * - if a kept operation that sets or shows the state lies wholly between the two.
 */
import type { Violation } from '../types/findings.ts';
import { ALWAYS, holds, KEEP, NOTHING, OPEN, PRESENT, type Transitions, tightened } from './transitions.ts';

export interface Excerpt {
  /** The writes that would have to be kept as well. */
  readonly missing: readonly number[];
  /** The register's state before the kept operations. */
  readonly before: Violation['before'];
}

/** The interval in which a write may have made a guard hold. */
interface Span {
  from: number;
  to: number;
}

/** Operations are given by their index in the transitions. */
export class Excerpts {
  readonly #transitions: Transitions;
  /** The ends that other operations imply. Only refusals use them: those may owe their outcome to any write. */
  readonly #impliedEnds: Float64Array;
  /** By state: the latest implied end of its writes. */
  readonly #writtenUntil: Float64Array;
  /** By guard: the writes that can make it hold. {@link ALWAYS} stands for the guards of all refusals. */
  readonly #sources = new Map<number, number[]>();

  constructor(transitions: Transitions) {
    const { guards, effects, stateCount } = transitions;
    this.#transitions = transitions;
    this.#impliedEnds = tightened(transitions).ends;
    this.#writtenUntil = new Float64Array(stateCount).fill(Number.NEGATIVE_INFINITY);
    const add = (guard: number, write: number) =>
      (this.#sources.get(guard) ?? this.#sources.set(guard, []).get(guard)!).push(write);
    for (let write = 0; write < effects.length; write++) {
      const effect = effects[write]!;
      if (effect === KEEP) continue;
      add(effect, write);
      add(ALWAYS, write);
      if (effect !== NOTHING && holds(guards[write]!, NOTHING)) add(PRESENT, write);
      this.#writtenUntil[effect] = Math.max(this.#writtenUntil[effect]!, this.#impliedEnds[write]!);
    }
  }

  of(kept: readonly number[]): Excerpt {
    const { guards, starts, ends } = this.#transitions;
    const isKept = new Set(kept);
    const keptGuards = new Set(kept.map((operation) => guards[operation]!));
    const missing: number[] = [];
    let before: Excerpt['before'] = 'absent';
    for (const [guard, { from, to }] of this.#spans(kept))
      for (const write of this.#sources.get(guard) ?? []) {
        if (starts[write]! > to || isKept.has(write)) continue;
        if (guard === ALWAYS ? this.#isOver(write, from, keptGuards) : ends[write]! < from) before = 'anything';
        else {
          missing.push(write);
          isKept.add(write);
        }
      }
    return { missing, before };
  }

  /**
   * Whether no refusal after a time needs the write. A compare-and-set of a value that was written earlier can only
   * come first, and a refusal that it would explain is explained by that value, too, unless the refusal expected it.
   */
  #isOver(write: number, time: number, keptGuards: ReadonlySet<number>): boolean {
    const guard = this.#transitions.guards[write]!;
    if (this.#impliedEnds[write]! < time) return true;
    return guard >= 0 && this.#writtenUntil[guard]! < time && !keptGuards.has(~guard);
  }

  /** Returns the span of each guard of the kept operations. Its keys are those of `#sources`. */
  #spans(kept: readonly number[]): Map<number, Span> {
    const { guards, effects, starts, ends } = this.#transitions;
    const byEnd = kept.filter((operation) => ends[operation] !== OPEN).sort((a, b) => ends[a]! - ends[b]!);
    const spans = new Map<number, Span>();
    if (byEnd.length === 0) return spans;
    const byStart = kept.toSorted((a, b) => starts[a]! - starts[b]!);
    const end = ends[byEnd.at(-1)!]!;
    let from = starts[byStart.find((operation) => ends[operation] !== OPEN)!]!;
    let ended = 0;
    for (const operation of byStart) {
      for (; ended < byEnd.length && ends[byEnd[ended]!]! < starts[operation]!; ended++) {
        const earlier = byEnd[ended]!;
        if (effects[earlier] !== KEEP || guards[earlier]! >= 0) from = Math.max(from, starts[earlier]!);
      }
      const own = guards[operation]!;
      if (own === ALWAYS) continue;
      const guard = own >= 0 || own === PRESENT ? own : ALWAYS;
      const to = Math.min(ends[operation]!, end);
      const span = spans.get(guard);
      if (span === undefined) spans.set(guard, { from, to });
      else span.to = Math.max(span.to, to);
    }
    return spans;
  }
}
