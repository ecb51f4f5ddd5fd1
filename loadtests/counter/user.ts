/** A virtual user of the counters: counts on one of its own, whose value it knows, and on some that all users share. */
import type { LoadInput } from '../lib/environment.ts';
import { VirtualUser } from '../lib/virtual_user.ts';
import type { CounterResult } from './client.ts';
import { CounterClient } from './client.ts';

const SHARED = 8;
/** Share of the operations that are on shared counters. */
const ON_SHARED = 0.5;
const AMOUNT_MAX = 10;
/** The share of writes that subtract. */
const DECREMENTS = 0.2;
/** The share of acknowledged operations that are read back at once from the node that acknowledged them. */
const LOOK_AT_ONCE = 0.1;
/** The share of acknowledged operations that are sent again, with the same key, to another node. */
const REPEAT = 0.05;
/** Target: three nodes agree within 2 s. */
const CONVERGED_MS_MAX = 2000;
const STEP_AMOUNTS = [10, 20, 30, 40];
const REPEATED_AMOUNT = 42;
const REPEATS = 5;

export class CounterUser extends VirtualUser {
  readonly #client: CounterClient;
  /** The client for verification requests, which do not count as operations. */
  readonly #lookout: CounterClient;
  #counters = 0;
  /** Null once the outcome of an operation on it is unknown. */
  #own: { readonly name: string; value: number } | null = null;

  /** @param number k6's of the virtual user; 0 in setup() */
  constructor(input: LoadInput, number: number) {
    super(input, number);
    this.#client = new CounterClient(input.targets, this.newOperations(), this.history);
    this.#lookout = new CounterClient(
      input.targets,
      this.newOperations(() => {}),
      this.history,
    );
  }

  /** One operation: an increment, a decrement or a read. */
  operate(): void {
    const isShared = this.random.float() < ON_SHARED;
    const name = isShared ? this.shared(this.random.below(SHARED)) : this.#ownCounter().name;
    if (this.random.float() < this.input.readShare) {
      this.#read(name);
      return;
    }
    const amount = (1 + this.random.below(AMOUNT_MAX)) * (this.random.float() < DECREMENTS ? -1 : 1);
    this.add(name, amount);
  }

  /** A counter of the run that all users have. */
  shared(name: string | number): string {
    return `${this.input.runId}-${this.input.segment}/shared-${name}`;
  }

  /** @param node index of the node to ask first; any when absent */
  add(name: string, amount: number, node?: number): boolean {
    const key = this.nextKey();
    const result = this.#client.add(name, amount, key, node);
    this.metrics.operation('write', result.ok, result.seconds);
    const own = this.#own?.name === name ? this.#own : null;
    if (!result.ok) {
      if (own !== null && result.uncertain) this.#own = null;
      return false;
    }
    if (own !== null) {
      own.value += amount;
      this.metrics.check(result.reply.body?.value === own.value);
      if (this.random.float() < LOOK_AT_ONCE) this.#look(own, result);
    }
    if (this.random.float() < REPEAT) {
      const again = this.#lookout.repeat(name, amount, key, this.#other(result.node));
      if (again !== null) this.metrics.repeated(again.once);
    }
    return true;
  }

  /** 10, 20, 30 and 40 in some order at some nodes: 100 everywhere, soon. */
  addInAnyOrder(): void {
    const name = this.#newCounter();
    const amounts = [...STEP_AMOUNTS];
    let sum = 0;
    while (amounts.length > 0) {
      const [amount] = amounts.splice(this.random.below(amounts.length), 1);
      if (!this.add(name, amount!)) return;
      sum += amount!;
    }
    this.metrics.check(this.#converges(name, sum));
  }

  /** Adds 42 five times with the same idempotency key, at one node after the other, and checks that the counter is 42. */
  addRepeatedly(): void {
    const name = this.#newCounter();
    const key = this.nextKey();
    const first = this.#client.add(name, REPEATED_AMOUNT, key);
    this.metrics.operation('write', first.ok, first.seconds);
    if (!first.ok) return;
    for (let times = 1; times < REPEATS; times += 1) {
      const again = this.#lookout.repeat(name, REPEATED_AMOUNT, key, (first.node + times) % this.input.targets.length);
      if (again !== null) this.metrics.repeated(again.once);
    }
    this.metrics.check(this.#converges(name, REPEATED_AMOUNT));
  }

  /** Whether every node that answers shows the value in time. */
  #converges(name: string, value: number): boolean {
    const deadline = Date.now() + CONVERGED_MS_MAX;
    return this.input.targets.every((_, node) => {
      for (;;) {
        const { ok, reply, node: answered } = this.#lookout.get(name, node);
        if (reply.body?.value === value || answered !== node || (!ok && reply.status !== 404)) return true;
        if (Date.now() > deadline) return false;
      }
    });
  }

  #read(name: string): void {
    const { ok, reply, seconds } = this.#client.get(name);
    // A counter that nobody has counted on yet, as far as this node knows.
    this.metrics.operation('read', ok || reply.status === 404, seconds);
  }

  #look(own: { readonly name: string; readonly value: number }, { node }: CounterResult): void {
    const { ok, reply, node: answered } = this.#lookout.get(own.name, node);
    if (answered === node && (ok || reply.status === 404)) this.metrics.check(reply.body?.value === own.value);
  }

  #ownCounter(): { readonly name: string; readonly value: number } {
    this.#own ??= { name: this.#newCounter(), value: 0 };
    return this.#own;
  }

  #newCounter(): string {
    this.#counters += 1;
    return `${this.name}/${this.#counters}`;
  }

  #other(node: number): number {
    return (node + 1) % this.input.targets.length;
  }
}
