/** Turns the record of a load into signals: the requests, errors and latency of each route. Pure. */

import type { RunRecord } from '../../model/record.ts';
import { type Batch, COUNTED, countedAs, nameOf } from '../../model/requests/batch.ts';
import { shown } from '../../model/requests/names.ts';
import type { Cells, Signal } from './signal.ts';

const ROUTES_MAX = 50;
const OTHER_ROUTES = 'other routes';
/** A long load is kept in about this many slots. */
const SLOTS = 4000;
const SLOT_MS_MIN = 250;

export interface RouteSignals {
  readonly served: Signal;
  readonly failed: Signal;
  /** The mean time of the requests in each cell. */
  readonly latency: Signal;
}

type Sums = [count: number, failed: number, seconds: number];

export class Routes {
  readonly #slotMs: number;
  /** The sums of each route's slots, for each way in which a load may be counted. */
  readonly #slots = new Map(COUNTED.map((counted) => [counted, new Map<string, Map<number, Sums>>()]));
  /** Whether the load has sent anything that a system may store. */
  writes = false;

  constructor({ scenario }: RunRecord) {
    this.#slotMs = Math.max(SLOT_MS_MIN, scenario.load.durationMs / SLOTS);
  }

  readonly add = (batch: Batch): void => {
    const counted = countedAs(batch);
    if (counted === undefined) return;
    const { kind, tags, tally, to } = batch;
    if (kind === 'http') this.writes ||= !/^(GET|HEAD|OPTIONS)$/.test(tags.method ?? '');
    else if (kind !== 'iteration') this.writes ||= tags.operation !== 'read';
    const routes = this.#slots.get(counted)!;
    const name = counted === 'iterations' ? counted : nameOf(batch);
    const route = routes.has(name) || routes.size < ROUTES_MAX ? name : OTHER_ROUTES;
    if (!routes.has(route)) routes.set(route, new Map());
    const slot = Math.floor(to / this.#slotMs);
    const [count, failed, seconds] = routes.get(route)!.get(slot) ?? [0, 0, 0];
    routes.get(route)!.set(slot, [count + tally.count, failed + tally.failed, seconds + tally.seconds]);
  };

  signals(cells: Cells): RouteSignals[] {
    const routes = [...this.#slots.values()].find(({ size }) => size > 0) ?? [];
    return [...routes].map(([route, slots]) => {
      const sums = Array.from({ length: cells.count }, (): Sums => [0, 0, 0]);
      for (const [slot, added] of slots) {
        const time = (slot + 0.5) * this.#slotMs;
        const sum = time < cells.edges[0]! ? undefined : sums[cells.at(time)];
        if (sum) for (const [place, amount] of added.entries()) sum[place]! += amount;
      }
      const common = { source: 'route', owner: shown(route), unit: 'count/s' } as const;
      const latencies = sums.map(([count, , seconds]) => (count > 0 && seconds > 0 ? seconds / count : Number.NaN));
      return {
        served: { ...common, title: 'served requests', values: sums.map(([count, failed]) => count - failed) },
        failed: { ...common, title: 'failed requests', isError: true, values: sums.map(([, failed]) => failed) },
        latency: { ...common, title: 'latency', unit: 'seconds', values: latencies },
      };
    });
  }
}
