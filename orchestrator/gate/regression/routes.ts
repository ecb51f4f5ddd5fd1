/** Gives each route its status. */

import type { RouteResult, Side, Trials } from '../record.ts';
import { answersOf, isCleared, isOpen, measuresOf, routeKey, routesIn } from './measures.ts';

const ORDER: readonly RouteResult['status'][] = ['slower', 'errors', 'unclear', 'gone', 'new', 'ok', 'rare'];
/** With fewer answers in all, it may be chance that only one side was asked. */
const ONE_SIDED_MIN = 10;

/** A route with its errors, and with a status if they decide it. */
export type Answered = Pick<RouteResult, 'name' | 'answers'> & Partial<RouteResult>;

/** @param firing the keys of the measures for which the rule fires */
export function judgeRoutes(trials: Trials, firing: readonly string[], answered: readonly Answered[]): RouteResult[] {
  // A stored run, and a gate from before 0.6, have no routes.
  if (trials.base.some(({ routes }) => routes === undefined)) return [];
  const measures = measuresOf(trials);
  const decided = answered.filter(({ status }) => status !== undefined).map(({ name }) => name);
  const names = new Set([...routesIn([...trials.base, ...trials.head]), ...decided]);
  const results = [...names].map((name): RouteResult => {
    const { answers = {}, status } = answered.find((each) => each.name === name) ?? {};
    const measure = measures.find(({ key }) => key === routeKey(name));
    if (measure === undefined) return { name, status: status ?? whyUncompared(trials, name), answers };
    const { key, base, head, change, lower, upper } = measure;
    const ofBounds = isCleared(measure) ? 'ok' : isOpen(measure) ? 'unclear' : 'rare';
    return {
      name,
      status: firing.includes(key) ? 'slower' : (status ?? ofBounds),
      answers,
      latency: { base, head, change, lower, upper },
    };
  });
  const changeOf = ({ latency }: RouteResult) => latency?.change ?? -1;
  return results.sort((a, b) => ORDER.indexOf(a.status) - ORDER.indexOf(b.status) || changeOf(b) - changeOf(a));
}

function whyUncompared(trials: Trials, name: string): RouteResult['status'] {
  const total = (side: Side) => answersOf(trials[side], name) * trials[side].length;
  if (total('base') === 0 && total('head') >= ONE_SIDED_MIN) return 'new';
  return total('head') === 0 && total('base') >= ONE_SIDED_MIN ? 'gone' : 'rare';
}
