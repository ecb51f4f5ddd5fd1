/** Compares the errors of the two sides over all loads after the warm-ups, route by route. */

import { listText } from '../../../basics/list_text.ts';
import type { Side } from '../record.ts';
import type { Answered } from '../regression/routes.ts';
import { chanceOfMoreErrors } from '../regression/statistics.ts';
import { wrongAnswers } from './evidence.ts';
import type { LoadResult } from './load_result.ts';
import type { NamedRoutes } from './routes.ts';
import type { RouteSamples } from './samples.ts';

/** A difference in errors counts if chance explains it less often than this. The first is strict, since it is tried after each load. */
const CHANCE = { failure: 0.001, doubt: 0.05 };
/** Wrong answers end the gate after this many loads. The further ones can show which route is to blame. */
const WRONG_LOADS_MAX = 3;
/** A side does not serve a route if it has failed this many requests, and answered none. */
const UNSERVED_MIN = 3;
const NAMED_MAX = 3;
const NEWER_SCRIPT =
  "\nBoth sides get the worktree's load script, several times on the same data. If the base cannot serve it, use a different --scenario.";

type Counts = Pick<RouteSamples, 'all' | 'failed' | 'status'> & { readonly loadsWithErrors: number };

/** Ends a gate whose head clearly gives more errors than its base. */
export class MoreErrors extends Error {}

export class Answers {
  readonly #routes = new Map<string, Partial<Record<Side, Counts>>>();
  readonly #wrong: Record<Side, string[]> = { base: [], head: [] };
  /** A threshold's text for each load that has crossed it. */
  readonly #crossed: Record<Side, string[]> = { base: [], head: [] };
  #hasBaseThrown = false;
  #wasBaseLastWrong = false;

  add(side: Side, result: LoadResult, routes: NamedRoutes): void {
    for (const [name, { all, failed, status }] of routes) {
      const sides = this.#routes.get(name) ?? {};
      const before = sides[side] ?? { all: 0, failed: 0, loadsWithErrors: 0 };
      sides[side] = {
        all: before.all + all,
        failed: before.failed + failed,
        status: status ?? before.status,
        loadsWithErrors: before.loadsWithErrors + Math.min(1, failed),
      };
      this.#routes.set(name, sides);
    }
    const wrong = wrongAnswers(result);
    if (wrong !== undefined) this.#wrong[side].push(wrong);
    if (side === 'base') this.#wasBaseLastWrong = wrong !== undefined;
    this.#crossed[side].push(...result.summary.crossed('answers'));
    this.#hasBaseThrown ||= side === 'base' && result.errors.length > 0;
  }

  /** The routes that the head serves and the base refuses. */
  get refusedByBase(): string[] {
    return [...this.#routes].filter(([, { base, head }]) => refuses(base) && serves(head)).map(([name]) => name);
  }

  /** Whether the next load has to be told apart by route, since the base's errors may come from a new one. */
  get needsRoutes(): boolean {
    return this.#wasBaseLastWrong || this.refusedByBase.length > 0;
  }

  /** Says how the head's answers are worse than those of the base, once that is certain. */
  get failure(): string | undefined {
    const { base, head } = this.#crossed;
    const repeated = head.filter(
      (text) => head.filter((each) => each === text).length >= WRONG_LOADS_MAX && !base.includes(text),
    );
    // One stall fails the requests of all clients at once, so a second load has to agree.
    const worse = this.#worse(CHANCE.failure).filter((name) => this.#routes.get(name)!.head!.loadsWithErrors > 1);
    const all = [
      ...worse.slice(0, NAMED_MAX).map((name) => this.#errorText(name)),
      ...[...new Set(repeated)].map(
        (text) => `the head crosses the script's threshold "${text}", and the base does not`,
      ),
    ];
    return all.join('; ') || undefined;
  }

  /** Says why a side's answers rule a comparison out. */
  whyUnfit(side: Side, loadsMin = WRONG_LOADS_MAX): string | undefined {
    const wrong = this.#wrong[side];
    if (wrong.length < loadsMin) return undefined;
    // An exception keeps the base from the requests that follow the new one.
    if (side === 'base' && this.refusedByBase.length > 0 && !this.#hasBaseThrown) return undefined;
    const failing = [...this.#routes].filter(([, sides]) => sides[side]?.failed).map(([name]) => name);
    const where = failing.length === 0 ? '' : `, with errors on ${listText(failing.slice(0, NAMED_MAX))}`;
    return `${wrong[0]}${where}${side === 'base' && loadsMin > 1 ? NEWER_SCRIPT : ''}`;
  }

  get doubts(): string[] {
    const unserved = [...this.#routes].filter(([, { head }]) => refuses(head)).map(([name]) => name);
    const names = [...new Set([...this.#worse(CHANCE.doubt), ...unserved])].slice(0, NAMED_MAX);
    const sporadic = this.#isHeadWrongMoreOften ? this.#sporadic('head') : [];
    return [...names.map((name) => this.#errorText(name)), ...sporadic].map((text) => `${text}: look at the logs`);
  }

  /** A stall of the machine gives errors on either side. They speak against the head only if it has them more often. */
  get notes(): string[] {
    return [...this.#sporadic('base'), ...(this.#isHeadWrongMoreOften ? [] : this.#sporadic('head'))];
  }

  get #isHeadWrongMoreOften(): boolean {
    return this.#wrong.head.length > (this.refusedByBase.length > 0 ? 0 : this.#wrong.base.length);
  }

  #sporadic(side: Side): string[] {
    const why = this.whyUnfit(side, 1);
    return why === undefined ? [] : [`in one load on the ${side}, ${why}`];
  }

  /** Lists all routes, each with a status if its answers decide that. */
  get routes(): Answered[] {
    const worse = this.#worse(CHANCE.doubt);
    const counts = (side?: Counts) => side && { all: side.all, failed: side.failed };
    return [...this.#routes].map(([name, { base, head }]) => {
      const route = { name, answers: { base: counts(base), head: counts(head) } };
      if (refuses(base) && serves(head)) return { ...route, status: 'new' };
      if (serves(base) && refuses(head) && /^(404|405|410|12)$/.test(head!.status ?? ''))
        return { ...route, status: 'gone' };
      return worse.includes(name) || refuses(head) ? { ...route, status: 'errors' } : route;
    });
  }

  #worse(chance: number): string[] {
    const failing = [...this.#routes].filter(([, { base, head }]) => base && head && base.failed + head.failed > 0);
    return failing
      .filter(([, { base, head }]) => chanceOfMoreErrors(base!, head!) < chance / failing.length)
      .map(([name]) => name);
  }

  #errorText(name: string): string {
    const { base, head } = this.#routes.get(name)!;
    const status = Number(head!.status) > 0 ? ` (status ${head!.status})` : '';
    const before = base === undefined ? '' : `, and ${base.failed} of ${base.all} with the base`;
    return `${name} failed ${head!.failed} of ${head!.all} times with the head${status}${before}`;
  }
}

function serves(counts: Counts | undefined): boolean {
  return counts !== undefined && counts.failed < counts.all;
}

function refuses(counts: Counts | undefined): boolean {
  return counts !== undefined && counts.failed >= UNSERVED_MIN && !serves(counts);
}
