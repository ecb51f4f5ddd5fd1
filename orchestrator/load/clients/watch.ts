/** Watches the clients of a run with `judge: recovery`. It ends the load `settle` after they are back, and records what they saw. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Journal } from '../../context/journal.ts';
import { CALM_MS } from '../../model/clients.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { K6, K6Options } from '../../programs/k6/k6.ts';
import { experienceOf } from './experience.ts';
import { SampleReader } from './samples.ts';
import type { Tallies } from './tallies.ts';
import { hasSeenEnough, wayBack } from './way_back.ts';

/** k6 buffers its samples. */
const DELAY_MS = 500;

function samplesFile({ directory }: Journal): string {
  return join(directory.path, 'k6-samples.json');
}

/** Returns k6's options with what the watch needs. The fault is meant to cross thresholds, and `abortOnFail` would end the load. */
export function withClientWatch<Options extends Pick<K6Options, 'environment'>>(
  options: Options,
  { judge }: Scenario,
  journal: Journal,
): Options {
  if (judge !== 'recovery') return options;
  const environment = { ...options.environment, K6_NO_THRESHOLDS: 'true' };
  return { ...options, environment, samplesFile: samplesFile(journal) };
}

export class ClientWatch {
  readonly #journal: Journal;
  readonly #k6: Pick<K6, 'end'>;
  readonly #reader: SampleReader;
  /** The time up to which the samples count, once no more are needed. */
  #seenUntil: number | undefined;

  constructor(journal: Journal, k6: Pick<K6, 'end'>) {
    this.#journal = journal;
    this.#k6 = k6;
    this.#reader = new SampleReader(samplesFile(journal), journal.record.load!.namedStatuses ?? []);
  }

  /** Call it about once a second while the load runs. */
  poll(): void {
    const now = Date.now() - DELAY_MS;
    if (this.#seenUntil === undefined && this.#isDecided(now)) this.#seenUntil = now;
    if (this.#seenUntil !== undefined) void this.#k6.end();
  }

  /** Records what the clients saw during the fault, and returns what decides whether they came back. Call it after the load. */
  finish(): { readonly tallies: Tallies; readonly until: number } | undefined {
    const until = this.#seenUntil ?? this.#journal.record.load!.to!;
    if (this.#seenUntil === undefined) this.#reader.read();
    const seen = this.#look(until);
    this.#journal.update({ clients: seen?.clients });
    return seen && { tallies: seen.tallies, until };
  }

  /** Removes the samples, which are large and hold whole URLs. */
  [Symbol.dispose](): void {
    rmSync(samplesFile(this.#journal), { force: true });
  }

  #isDecided(now: number): boolean {
    this.#reader.read();
    const seen = this.#look(now);
    if (seen === undefined) return false;
    const { clients, tallies, times } = seen;
    if (clients.noBaseline !== undefined) return true;
    const { faults, scenario } = this.#journal.record;
    const { recoveredAt } = faults[0]!;
    const back = wayBack(tallies, times);
    if (typeof back === 'number' && recoveredAt !== undefined && hasSeenEnough(tallies, back, times))
      return now - Math.max(back, recoveredAt) >= scenario.settleMs;
    return now > times.healedAt + scenario.objectives.recovery!.value * 1000 + CALM_MS;
  }

  #look(until: number) {
    const { injectedAt, healedAt } = this.#journal.record.faults[0]!;
    if (injectedAt === undefined || healedAt === undefined || until < healedAt) return undefined;
    const times = { usual: { from: 0, to: injectedAt }, injectedAt, healedAt, until };
    return { ...experienceOf(this.#reader.samples, times), times };
  }
}
