/** Panels of the overview that the dashboard of each system repeats, so that it can stand alone on a screen. */

import type { Rows } from './dashboard.ts';
import { stat, timeSinceStart, timeseries } from './panels.ts';
import { AVAILABILITY_IN_ALL, highest, loadRate, orZeroOf } from './queries.ts';
import { RUN, TARGETS } from './variables.ts';

const OBJECTIVE = `max(${highest(`gameday_objective_availability_ratio{${RUN}}`)})`;
const ITERATIONS = `sum(${loadRate('k6_iterations_total')})`;

export const budgetUsed = () =>
  stat({
    title: 'Error budget used',
    description:
      'Failed operations, relative to what the availability objective allows. Above 100 %, the objective is missed.',
    unit: 'percentunit',
    decimals: 0,
    noValue: 'No budget (needs a run with an availability objective)',
    query: {
      // An objective of 100 % has no budget: 0 / 0 is NaN, but nothing is used until something fails.
      expr: `(1 - (${AVAILABILITY_IN_ALL})) / (1 - ${OBJECTIVE}) >= 0 or 0 * ((${AVAILABILITY_IN_ALL}) >= ${OBJECTIVE})`,
      legend: 'budget used',
    },
    // Exactly 100 % still meets the objective.
    red: { above: 1.000001 },
  });

export const loadPanels = () => [
  timeseries({
    title: 'Iterations',
    description: 'Completed and dropped iterations. If k6 drops any, the load is lower than planned.',
    unit: 'ops',
    queries: [
      { expr: ITERATIONS, legend: 'done' },
      { expr: orZeroOf(`sum(${loadRate('k6_dropped_iterations_total')})`, ITERATIONS), legend: 'dropped' },
    ],
  }),
  timeseries({
    title: 'Attempts by outcome',
    description:
      'Every request, retries included. A refused request had no effect; one that timed out may have taken effect.',
    unit: 'ops',
    queries: [{ expr: `sum by (outcome) (${loadRate('k6_attempts_total')})`, legend: '{{outcome}}' }],
  }),
];

export const scrapePanels = () => [
  timeseries({
    title: 'Targets up',
    overStep: 'min',
    description: '1 if the scrape succeeded. Missing data makes a criterion inconclusive.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: `up{${TARGETS}}`, legend: '{{job}} {{node}}' }],
  }),
  timeseries({
    title: 'Scrape duration',
    description: 'Time to scrape each target. If it approaches the scrape interval, samples are lost.',
    unit: 's',
    queries: [{ expr: `scrape_duration_seconds{${TARGETS}}`, legend: '{{job}} {{node}}' }],
  }),
];

/** A system's own rows, with these panels added. */
export function systemRows(own: Omit<Rows, 'k6' | 'telemetry'> & Partial<Rows>): Rows {
  return {
    ...own,
    slo: [...own.slo, budgetUsed()],
    k6: loadPanels(),
    telemetry: [...(own.telemetry ?? []), timeSinceStart(), ...scrapePanels()],
  };
}
