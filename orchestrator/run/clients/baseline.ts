/** How the clients were served before a fault, and whether they are served worse at another time. Pure. */

import { counted } from '../../../basics/counted.ts';
import { groupBy } from '../../../basics/group_by.ts';
import { type ClientsRecord, formatDuration, shareText } from '../../model/index.ts';
import type { Outcome, Request, Samples, Timed } from './samples.ts';

export type Wrong = NonNullable<ClientsRecord['stillWrong']>;
export type Results = Pick<Samples, 'requests' | 'checks'>;

/** One way in which clients can be served badly, with how often it happened. */
interface Symptom {
  readonly kind: Wrong['kind'];
  /** The end of a sentence that begins with a share. */
  readonly words: string;
  readonly all: number;
  readonly bad: readonly Timed[];
  /** Whether the script may provoke it. */
  readonly mayBeMeant?: boolean;
}

/** A request is slow if it takes this much longer than the 95th percentile of its kind did before. */
const SLOW = { factor: 1.5, plusMs: 300 };
/** The share of slow requests that is always usual, since that many lie above the 95th percentile. */
const SLOW_USUAL = 0.05;
/** A system is unhealthy if more than this share fails, and more than `FAILED_FEW` requests or checks. */
const FAILED_MAX = 0.05;
const FAILED_FEW = 2;
/** Fewer requests than this say nothing about their kind. */
export const REQUESTS_MIN = 3;

export function quantileMs(timed: readonly Timed[], share: number): number | undefined {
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
    for (const [name, some] of groupBy(before.requests, (request) => request.name))
      this.#p95MsByName.set(name, quantileMs(some, 0.95)!);
    this.#symptoms = this.#symptomsOf(before);
  }

  /** Why this time is nothing to compare with, or undefined if it is. */
  get flaw(): string | undefined {
    const { requests, checks } = this.#before;
    if (Math.max(requests.length, checks.length) < REQUESTS_MIN)
      return `only ${counted(requests.length, 'request')} ended before the fault: give the script more virtual users`;
    const sick = this.#symptoms.find(
      ({ kind, mayBeMeant, all, bad }) =>
        kind === 'failing' && !mayBeMeant && bad.length > Math.max(FAILED_FEW, all * FAILED_MAX),
    );
    return sick && `${describe(sick).text} before any fault: make the load pass without one first`;
  }

  usualMs({ name }: Timed): number {
    return this.#p95MsByName.get(name) ?? this.#p95Ms;
  }

  isSlow(request: Request): boolean {
    return request.to - request.from > this.usualMs(request) * SLOW.factor + SLOW.plusMs;
  }

  /** Returns what is worse than before, beyond chance, and when it last happened. */
  worseIn(results: Results): (Wrong & { readonly lastAt: number }) | undefined {
    const worse = this.#symptomsOf(results).filter((symptom) => symptom.bad.length > this.#tolerated(symptom));
    if (worse.length === 0) return undefined;
    const lastAt = worse.flatMap(({ bad }) => bad).reduce((last, { to }) => Math.max(last, to), 0);
    return { ...describe(worse[0]!), lastAt };
  }

  /** What never happened before is not tolerated. Otherwise three standard deviations are, but never all. */
  #tolerated({ kind, words, all }: Symptom): number {
    const before = this.#symptoms.find((each) => each.words === words);
    const share = Math.max((before?.bad.length ?? 0) / (before?.all || 1), kind === 'slow' ? SLOW_USUAL : 0);
    return share === 0 ? 0 : Math.min(all * share + 3 * Math.sqrt(all * share) + 1, (all * (1 + share)) / 2);
  }

  #symptomsOf({ requests, checks }: Results): Symptom[] {
    const ofRequests = (isBad: (request: Request) => boolean) => ({
      all: requests.length,
      bad: requests.filter(isBad),
    });
    const ofCheck = ([name, some]: [string, Outcome[]]): Symptom => ({
      kind: 'failing',
      words: `of the checks "${name}" failed`,
      all: some.length,
      bad: some.filter(({ isFailed }) => isFailed),
    });
    const usual = formatDuration(this.#p95Ms);
    return [
      { kind: 'failing', words: 'of the requests failed', ...ofRequests((each) => each.isFailed && !each.isRejected) },
      {
        kind: 'failing',
        words: 'of the requests were rejected',
        mayBeMeant: true,
        ...ofRequests(({ isRejected }) => isRejected),
      },
      ...[...groupBy(checks, ({ name }) => name)].map(ofCheck),
      {
        kind: 'slow',
        words: `of the requests took much longer than the ${usual} before`,
        ...ofRequests((request) => this.isSlow(request)),
      },
    ];
  }
}

function describe({ kind, words, all, bad }: Symptom): Wrong {
  return { kind, text: `${shareText(bad.length, all)} ${words}` };
}
