/** The requests of a load over time, and the spans in which they failed or were slow. */

import { stepOf } from '../../inputs/requests/pushed.ts';
import type { Batch } from '../../model/requests/batch.ts';
import { RequestTally } from '../../model/requests/tally.ts';
import { union } from '../../model/spans.ts';
import type { Span } from '../../model/verdict.ts';

export interface Step extends Span {
  readonly tally: RequestTally;
}

export class Steps {
  readonly all: readonly { readonly from: number; to: number; readonly tally: RequestTally }[];
  readonly #stepMs: number;

  constructor(load: Span) {
    const stepMs = stepOf(load);
    this.#stepMs = stepMs;
    this.all = Array.from({ length: Math.max(1, Math.floor((load.to - load.from) / stepMs)) }, (_, place) => {
      const from = load.from + place * stepMs;
      return { from, to: from + stepMs, tally: new RequestTally() };
    });
  }

  /** Spreads the requests evenly over their span. The last step grows to hold those that end after it. */
  add({ from, to, tally }: Batch): void {
    const end = this.all.at(-1)!;
    end.to = Math.max(end.to, to);
    const touched = this.all.slice(this.#placeOf(from), this.#placeOf(to) + 1);
    let given = 0;
    for (const step of touched) {
      const share = step === touched.at(-1) ? 1 : (step.to - from) / (to - from);
      if (share > given) step.tally.add(tally, share - given);
      given = share;
    }
  }

  failing(): Span[] {
    return union(this.all.filter(({ tally }) => tally.failed > 0));
  }

  /** The spans in which a statistic such as `p95` is above a limit in seconds. */
  slow(statistic: string, limit: number): Span[] {
    return union(this.all.filter(({ tally }) => (tally.statistic(statistic) ?? 0) > limit));
  }

  #placeOf(time: number): number {
    const place = Math.floor((time - this.all[0]!.from) / this.#stepMs);
    return Math.max(0, Math.min(this.all.length - 1, place));
  }
}
