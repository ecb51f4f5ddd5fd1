/** How the clients were served before a fault, and whether they are served worse during it. Pure. */

import { counted } from '../../../basics/counted.ts';
import { shareText } from '../clients.ts';
import { FAILED_FEW, USUAL } from './way_back.ts';

/** One request or check, from its start to its end. */
export interface Outcome {
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly isFailed: boolean;
  readonly isRejected: boolean;
}

export type Results = Readonly<Record<'requests' | 'checks', readonly Outcome[]>>;

/** One way in which clients can be served badly, with how often it happened. */
interface Symptom {
  /** The end of a sentence that begins with a share. */
  readonly words: string;
  readonly all: number;
  readonly bad: number;
  /** Whether it may be frequent in a healthy system. */
  readonly mayBeUsual?: boolean;
  readonly leastShare?: number;
}

/** A request is slow if it takes this much longer than the 95th percentile of its kind did before. */
const SLOW = { factor: 1.5, plusMs: 300 };
/** A system is unhealthy if more than this share fails, and more than `FAILED_FEW` requests or checks. */
const FAILED_MAX = 0.05;
/** Fewer requests than this say nothing about their kind. */
export const REQUESTS_MIN = 3;

export function quantileMs(timed: readonly Outcome[], share: number): number | undefined {
  return Float64Array.from(timed, ({ from, to }) => to - from).sort()[Math.ceil(share * timed.length) - 1];
}

export class Baseline {
  readonly #before: Results;
  readonly #p95Ms: number;
  readonly #p95MsByName = new Map<string, number>();
  readonly #symptoms: readonly Symptom[];

  constructor(before: Results) {
    this.#before = before;
    this.#p95Ms = quantileMs(before.requests, 0.95) ?? 0;
    for (const [name, some] of Map.groupBy(before.requests, (request) => request.name))
      this.#p95MsByName.set(name, quantileMs(some, 0.95)!);
    this.#symptoms = this.#symptomsOf(before);
  }

  /** Why this time is nothing to compare with, or undefined if it is. */
  get flaw(): string | undefined {
    const { requests, checks } = this.#before;
    if (Math.max(requests.length, checks.length) < REQUESTS_MIN)
      return `only ${counted(requests.length, 'request')} completed before the fault: give the script more virtual users`;
    const sick = this.#symptoms.find(
      ({ mayBeUsual, all, bad }) => !mayBeUsual && bad > Math.max(FAILED_FEW, all * FAILED_MAX),
    );
    const advice = 'make the load pass without faults first';
    return sick && `${shareText(sick.bad, sick.all)} ${sick.words} before any fault: ${advice}`;
  }

  usualMs({ name }: Outcome): number {
    return this.#p95MsByName.get(name) ?? this.#p95Ms;
  }

  isSlow(request: Outcome): boolean {
    return request.to - request.from > this.usualMs(request) * SLOW.factor + SLOW.plusMs;
  }

  /** Whether anything is worse than before, beyond chance. */
  isWorse(results: Results): boolean {
    return this.#symptomsOf(results).some((symptom) => symptom.bad > this.#tolerated(symptom));
  }

  /** What never happened before is not tolerated. Otherwise three standard deviations are, but never all. */
  #tolerated({ words, all, leastShare = 0 }: Symptom): number {
    const before = this.#symptoms.find((each) => each.words === words);
    const share = Math.max((before?.bad ?? 0) / (before?.all || 1), leastShare);
    return share === 0 ? 0 : Math.min(all * share + 3 * Math.sqrt(all * share) + 1, (all * (1 + share)) / 2);
  }

  #symptomsOf({ requests, checks }: Results): Symptom[] {
    const among = (some: readonly Outcome[], isBad: (each: Outcome) => boolean | undefined) => ({
      all: some.length,
      bad: some.filter(isBad).length,
    });
    const hasFailed = ({ isFailed, isRejected }: Outcome) => isFailed && !isRejected;
    const kinds = [...Map.groupBy(checks, ({ name }) => name)];
    return [
      { words: 'of the requests failed', ...among(requests, hasFailed) },
      { words: 'were rejected', mayBeUsual: true, ...among(requests, ({ isRejected }) => isRejected) },
      ...kinds.map(([name, some]) => ({ words: `of ${name} failed`, ...among(some, hasFailed) })),
      { words: 'were slow', mayBeUsual: true, leastShare: USUAL.slow, ...among(requests, (each) => this.isSlow(each)) },
    ];
  }
}
