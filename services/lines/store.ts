/** What a node of `lines` holds, and how it answers: correctly, or with one defect. Pure. */
import type { TransactionStep } from '../../api/connection.ts';

/** The values of the parameter `defect`. Most strike every tenth time. */
export const DEFECTS = [
  'none',
  // A read shows the value before the last.
  'stale-read',
  // `compareAndSet` does not compare.
  'blind-cas',
  // A write, a transfer or an append is acknowledged and not stored.
  'lost-write',
  'lost-append',
  // A message is stored twice, or before the five last ones.
  'duplicate-append',
  'reordered-log',
  // `take` leaves its message in the queue.
  'redelivery',
  // Other transactions run between the steps of one, or of a transfer.
  'no-isolation',
  // A transaction says that it aborted, and has committed.
  'dirty-abort',
  // A follower leaves out a change.
  'diverged',
  // Each change leaves a file open.
  'descriptor-leak',
] as const;
export type Defect = (typeof DEFECTS)[number];

/** What the leader stores and passes on. `PUT` inserts into a list at a position; `SHIFT` removes its first element. */
export type Change =
  readonly ['SET', string, string] | readonly ['PUT', string, string, number] | readonly ['SHIFT', string];

const STRIKES_EVERY = 10;
const REORDERED_BY = 5;

export class LinesStore {
  readonly entries = new Map<string, string>();
  readonly #before = new Map<string, string>();
  readonly #lists = new Map<string, string[]>();
  readonly #defect: Defect;
  readonly #onChange: (change: Change) => void;
  #chances = 0;

  /** @param onChange is told of the changes that clients make */
  constructor(defect: Defect, onChange: (change: Change) => void) {
    this.#defect = defect;
    this.#onChange = onChange;
  }

  /** The changes that make this state from none. */
  get snapshot(): Change[] {
    const lists = [...this.#lists].flatMap(([name, list]) => list.map((item, at): Change => ['PUT', name, item, at]));
    return [...[...this.entries].map(([key, value]): Change => ['SET', key, value]), ...lists];
  }

  apply(change: Change): void {
    const [, key] = change;
    if (change[0] === 'SHIFT') this.#list(key).shift();
    else if (change[0] === 'PUT') this.#list(key).splice(change[3], 0, change[2]);
    else {
      this.#before.set(key, this.entries.get(key) ?? change[2]);
      this.entries.set(key, change[2]);
    }
  }

  /** A follower's part: the leader sends all its lists anew. */
  clearLists(): void {
    this.#lists.clear();
  }

  /** Whether the defect strikes now. Gameday's own probes are spared. */
  strikes(defect: Defect, key: string): boolean {
    return defect === this.#defect && !key.startsWith('gameday-probe') && ++this.#chances % STRIKES_EVERY === 0;
  }

  read(key: string): string | null {
    return (this.strikes('stale-read', key) ? this.#before : this.entries).get(key) ?? null;
  }

  write(key: string, value: string): void {
    if (!this.strikes('lost-write', key)) this.#change(['SET', key, value]);
  }

  compareAndSet(key: string, expected: string, value: string): boolean {
    if (this.entries.get(key) !== expected && !this.strikes('blind-cas', key)) return false;
    this.#change(['SET', key, value]);
    return true;
  }

  readList(name: string): string[] {
    return [...this.#list(name)];
  }

  append(name: string, message: string): void {
    // Without its marker, Gameday would wait half a minute for the end of the log.
    if (!message.startsWith('gameday-marker') && this.strikes('lost-append', name)) return;
    const { length } = this.#list(name);
    this.#change([
      'PUT',
      name,
      message,
      this.strikes('reordered-log', name) ? Math.max(0, length - REORDERED_BY) : length,
    ]);
    if (this.strikes('duplicate-append', name)) this.#change(['PUT', name, message, length + 1]);
  }

  take(name: string): string | null {
    const [message = null] = this.#list(name);
    if (message !== null && !this.strikes('redelivery', name)) this.#change(['SHIFT', name]);
    return message;
  }

  async transaction(steps: readonly TransactionStep[]): Promise<(string[] | null)[] | 'aborted'> {
    const answers = [];
    for (const step of steps) {
      if (step.operation === 'append') this.append(step.key, step.value);
      answers.push(step.operation === 'read' ? this.readList(step.key) : null);
      if (this.#defect === 'no-isolation') await new Promise((resolve) => setTimeout(resolve, 1));
    }
    const appended = steps.find(({ operation }) => operation === 'append');
    return appended !== undefined && this.strikes('dirty-abort', appended.key) ? 'aborted' : answers;
  }

  openAccount(account: string, balance: number): void {
    this.#change(['SET', account, String(balance)]);
  }

  async transfer(from: string, to: string, amount: number): Promise<boolean> {
    const balance = (account: string) => Number(this.entries.get(account));
    if (!(balance(from) >= amount)) return false;
    if (this.strikes('lost-write', from)) return true;
    this.#change(['SET', from, String(balance(from) - amount)]);
    if (this.#defect === 'no-isolation') await new Promise((resolve) => setTimeout(resolve, 1));
    this.#change(['SET', to, String(balance(to) + amount)]);
    return true;
  }

  #change(change: Change): void {
    this.apply(change);
    this.#onChange(change);
  }

  #list(name: string): string[] {
    const list = this.#lists.get(name) ?? [];
    this.#lists.set(name, list);
    return list;
  }
}
