/** Reduces the record of a load to what decides whether the clients came back. Pure. */
import type { RunRecord } from '../record.ts';
import { type Batch, isOutsideLoad, isRejected, isRequest, nameOf, PUSH_MS } from './batch.ts';

/** The requests, operations or checks of one name that ended from `since` to `at`. */
export interface Tally {
  readonly name: string;
  readonly since?: number | undefined;
  readonly at: number;
  readonly good: number;
  readonly bad: number;
  readonly isRejected?: boolean;
}

export interface Users {
  /** How many virtual users were in an iteration, once a second. */
  readonly users: readonly { readonly at: number; readonly count: number }[];
  /** The iterations that have ended in each of k6's scenarios, and how many users they kept busy. */
  readonly iterations: readonly { readonly name: string; from: number; to: number; users: number }[];
}

export interface Tallies extends Users {
  /** With Gameday's k6 library these are its operations, since it may retry a request or expect a status such as 404. */
  readonly requests: readonly Tally[];
  readonly checks: readonly Tally[];
  /** The requests again, of which the slow ones are bad. Only a load that ends at the recovery has them. */
  readonly speeds?: readonly Tally[] | undefined;
}

/** This much time before the first fault shows what is usual. */
export const USUAL_MS = 300_000;
/** Tallies are this long near a fault and near the end of the load. Further away they grow, so that a soak needs few. */
const CELL_MS = 250;
const CELLS_PER_DISTANCE = 16;
/** A request that hangs for longer fails by k6's time-out, so virtual users matter only this near. */
const HANGING_MS = 70_000;

export function tallyOf(batch: Batch, { load }: Pick<RunRecord, 'load'>): Tally {
  const { from: since, to: at, tally } = batch;
  const counts = { good: tally.count - tally.failed, bad: tally.failed };
  return { name: nameOf(batch), since, at, ...counts, isRejected: isRejected(batch, load?.namedStatuses) };
}

export class TallyCollector {
  readonly #record: RunRecord;
  readonly #edges: readonly number[];
  readonly #cells = {
    request: new Map<string, Tally>(),
    operation: new Map<string, Tally>(),
    check: new Map<string, Tally>(),
  };
  readonly #users: Users['users'][number][] = [];
  readonly #iterations = new Map<string | number, Users['iterations'][number]>();

  constructor(record: RunRecord, loadEnd: number) {
    this.#record = record;
    const times = record.faults.flatMap(({ injectedAt, healedAt }) => [injectedAt, healedAt]);
    this.#edges = [...times.filter((time) => time !== undefined), loadEnd];
  }

  add(batch: Batch): void {
    const { kind, tags, tally, to } = batch;
    const isPaused = this.#record.pauses?.some((pause) => pause.from < to && to < pause.to);
    const isNeeded = kind === 'operation' || kind === 'check' || this.#cells.operation.size === 0;
    if (isPaused || !isNeeded || isOutsideLoad(tags)) return;
    const distance = this.#edges.reduce((least, edge) => Math.min(least, Math.abs(edge - to)), Number.MAX_VALUE);
    const cellMs = CELL_MS * 2 ** Math.max(0, Math.floor(Math.log2(distance / CELLS_PER_DISTANCE / CELL_MS)));
    const cell = `${cellMs} ${Math.floor(to / cellMs)}`;
    if (kind === 'users' && distance < HANGING_MS) this.#users.push({ at: to, count: tally.count });
    if (kind === 'iteration' && tally.timed > 0) this.#addIterations(batch, distance < HANGING_MS ? undefined : cell);
    const cells =
      kind === 'operation' || kind === 'check' ? this.#cells[kind] : isRequest(batch) && this.#cells.request;
    if (!cells || tally.count === 0) return;
    const added = tallyOf(batch, this.#record);
    const key = `${cell} ${added.bad > 0} ${added.isRejected} ${added.name}`;
    const { since = to, at = to, good = 0, bad = 0 } = cells.get(key) ?? {};
    const times = { since: Math.min(since, batch.from), at: Math.max(at, to) };
    cells.set(key, { ...added, ...times, good: good + added.good, bad: bad + added.bad });
  }

  result(): Tallies {
    const { request, operation, check } = this.#cells;
    const checks = [...check.values()];
    // An operation has a deadline, so it cannot hang. Its users may wait for their turn.
    if (operation.size > 0) return { requests: [...operation.values()], checks, users: [], iterations: [] };
    const users = this.#users.sort((one, other) => one.at - other.at);
    return { requests: [...request.values()], checks, users, iterations: [...this.#iterations.values()] };
  }

  /** The iterations of a push are taken to last as long, and to keep as many users busy, as they can have. */
  #addIterations({ tags, tally, startedAt, to, isPushed }: Batch, cell: string | undefined): void {
    const name = tags.scenario ?? '';
    const key = cell === undefined ? this.#iterations.size : `${cell} ${name}`;
    const all = this.#iterations.get(key) ?? { name, from: startedAt, to, users: 0 };
    all.from = Math.min(all.from, startedAt - (isPushed ? 1.5 * PUSH_MS : 0));
    all.to = Math.max(all.to, to + (isPushed ? PUSH_MS / 4 : 0));
    all.users += Math.ceil(Math.min(tally.timed, tally.seconds));
    this.#iterations.set(key, all);
  }
}
