/** A correct store of entries for tests of workloads. The first attempt of each operation gets no answer, and does nothing. */
import type { Observation } from '../lib/history.ts';
import { Random } from '../lib/random.ts';
import { type Steps, waitFor } from '../lib/steps.ts';
import type { Answered, Call, Store } from '../workloads/workload.ts';

export class FakeWorkloadStore implements Store {
  readonly random = new Random(1, 1);
  readonly client = 1;
  readonly keys: number;
  /** The history. */
  readonly lines: Observation[] = [];
  /** Those that were called. */
  readonly methods = new Set<string>();
  /** The operations that count as load. */
  counted = 0;
  readonly #entries = new Map<string, string>();
  #names = 0;

  constructor(keys: number) {
    this.keys = keys;
  }

  get operationNumber(): number {
    return this.counted;
  }

  newName(): string {
    return `name-${++this.#names}`;
  }

  perform<C extends Call<never>>(next: () => C, { isPreparation } = { isPreparation: false }): Steps<Answered<C>> {
    const [first, call] = [next(), next()];
    const answer = this.#answer(call) as never;
    this.lines.push(...[first.unanswered, call.answered(answer)].filter((line) => line !== null));
    this.methods.add(call.method);
    if (!isPreparation) this.counted += 1;
    return waitFor({ call, answer });
  }

  *performMany<C extends Call<never>>(count: number, next: () => C): Steps<Answered<C>[]> {
    const answered = [];
    while (answered.length < count) answered.push(yield* this.perform(next, { isPreparation: true }));
    return answered;
  }

  #answer({ method, arguments: given }: Call<never>): string | boolean | null {
    const [key, ...values] = given as [string, ...string[]];
    const held = this.#entries.get(key) ?? null;
    if (method.startsWith('read')) return held;
    if (method === 'compareAndSet' && held !== values[0]) return false;
    if (method === 'delete') this.#entries.delete(key);
    else this.#entries.set(key, values.at(-1)!);
    return method === 'compareAndSet' ? true : null;
  }
}
