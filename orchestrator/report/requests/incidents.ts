/** The figures of each route before, during and after the worst incidents. */
import { counted } from '../../../basics/counted.ts';
import { formatValue } from '../../model/format.ts';
import { type Batch, isOutsideLoad } from '../../model/requests/batch.ts';
import type { RequestTally } from '../../model/requests/tally.ts';
import { lengthOf } from '../../model/spans.ts';
import type { Incident } from '../../model/timeline/incident.ts';
import { worstFirst } from '../../model/timeline/worst.ts';
import type { Span } from '../../model/verdict.ts';
import { spanText } from '../input.ts';
import type { RouteRow } from './breakdown.ts';
import { shareText } from './tables.ts';
import type { RequestTable } from './types.ts';

const INCIDENTS_MAX = 10;
const ROUTES_MAX = 10;
const END_MS = 3000;
const PERIODS = ['Before', 'During', 'After'];

export interface Around {
  readonly incident: Incident;
  /** Before and after reach to the next incident, or to the end of the load. */
  readonly periods: readonly [before: Span, during: Span, after: Span];
}

export function periodsAround(incidents: readonly Incident[], load: Span): Around[] {
  return worstFirst(incidents)
    .slice(0, INCIDENTS_MAX)
    .map((incident) => {
      const { from, isOpen } = incident;
      // k6 ends a moment after an incident that lasts to the end of the load.
      const to = isOpen && load.to - incident.to < END_MS ? load.to : incident.to;
      const start = Math.max(load.from, ...incidents.flatMap((other) => (other.to <= from ? other.to : [])));
      const end = Math.min(load.to, ...incidents.flatMap((other) => (other.from >= to ? other.from : [])));
      return {
        incident,
        periods: [
          { from: start, to: from },
          { from, to },
          { from: to, to: isOpen ? to : end },
        ],
      };
    });
}

/** Spreads a batch over the periods by the time of its requests. Failures at the edge of an incident belong to it. */
export function sharesOf({ tags, startedAt, to, tally }: Batch, all: readonly Around[]): number[] {
  const end = Math.max(to, startedAt + 1);
  const shareIn = (period: Span) => (Math.min(end, period.to) - Math.max(startedAt, period.from)) / (end - startedAt);
  return all.flatMap(({ periods }) => {
    if (isOutsideLoad(tags)) return [0, 0, 0];
    return tally.failed > 0 && shareIn(periods[1]) > 0 ? [0, 1, 0] : periods.map(shareIn);
  });
}

export function incidentTables(routes: readonly RouteRow[], all: readonly Around[], origin: number): RequestTable[] {
  return all.map(({ incident, periods }, place) => {
    const tallies = (route: RouteRow) => route.periods.slice(PERIODS.length * place, PERIODS.length * (place + 1));
    const during = (route: RouteRow) => tallies(route)[1]!;
    const used = routes
      .filter((route) => tallies(route).some(({ count }) => count > 0))
      .sort((a, b) => during(b).failed - during(a).failed || during(b).seconds - during(a).seconds);
    const more = used.length - ROUTES_MAX;
    return {
      title: `Around the incident at ${spanText(incident, origin)}${incident.fault ? `, under the fault "${incident.fault}"` : ''}`,
      columns: ['Request', ...PERIODS],
      rows: used
        .slice(0, ROUTES_MAX)
        .map((route) => [
          route.group === '' ? route.name : `${route.name} (${route.group})`,
          ...tallies(route).map((tally, period) => figuresText(tally, periods[period]!)),
        ]),
      notes: more > 0 ? [`Not listed: ${counted(more, 'route')} that suffered less.`] : [],
    };
  });
}

/** Returns a text such as `15/s, 30 (50 %) failed, p95 4 ms`. */
function figuresText(tally: RequestTally, period: Span): string {
  const [count, failed] = [Math.round(tally.count), Math.round(tally.failed)];
  if (lengthOf(period) < 1000 && count === 0) return '–';
  if (count === 0) return 'no answers';
  const rate = formatValue((1000 * tally.count) / Math.max(1, lengthOf(period)), 'ops');
  const failures = failed === 0 ? [] : [`${shareText(failed, count)} failed`];
  return [rate, ...failures, `p95 ${formatValue(tally.quantile(0.95), 's')}`].join(', ');
}
