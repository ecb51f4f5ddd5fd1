/** Watches the clients of a run with `judge: recovery`. It ends the load `settle` after they are back, and records what they saw. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { CALM_MS, type ClientsRecord, type Scenario } from '../../model/index.ts';
import type { K6, K6Options } from '../../programs/index.ts';
import type { Journal } from '../journal.ts';
import { experienceOf } from './experience.ts';
import { SampleReader } from './samples.ts';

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
  #seen: ClientsRecord | undefined;

  constructor(journal: Journal, k6: Pick<K6, 'end'>) {
    this.#journal = journal;
    this.#k6 = k6;
    this.#reader = new SampleReader(samplesFile(journal), journal.record.load!.namedStatuses ?? []);
  }

  /** Call it about once a second while the load runs. */
  poll(): void {
    const { faults, scenario } = this.#journal.record;
    const { healedAt = Number.POSITIVE_INFINITY, recoveredAt } = faults[0]!;
    const now = Date.now() - DELAY_MS;
    const isFinal = now > healedAt + scenario.objectives.recovery!.value * 1000 + CALM_MS;
    if (this.#seen === undefined) {
      const seen = this.#look(now, isFinal);
      const isBack = seen?.backAt !== undefined && recoveredAt !== undefined;
      const hasSettled = isBack && now - Math.max(seen.backAt!, recoveredAt) >= scenario.settleMs;
      if ((isBack ? hasSettled : isFinal) || seen?.noBaseline !== undefined) this.#seen = seen;
    }
    if (this.#seen !== undefined) void this.#k6.end();
  }

  /** Records what the clients saw. Call it when the load has ended. */
  finish(): void {
    this.#journal.update({ clients: this.#seen ?? this.#look(this.#journal.record.load!.to!, true) });
  }

  /** Removes the samples, which are large and hold whole URLs. */
  [Symbol.dispose](): void {
    rmSync(samplesFile(this.#journal), { force: true });
  }

  #look(now: number, isFinal: boolean): ClientsRecord | undefined {
    this.#reader.read();
    const { injectedAt, healedAt } = this.#journal.record.faults[0]!;
    if (injectedAt === undefined || healedAt === undefined || now < healedAt) return undefined;
    return experienceOf(this.#reader.samples, { injectedAt, healedAt, now, isFinal });
  }
}
