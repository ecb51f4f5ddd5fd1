/** Panels of the overview that the dashboard of each system repeats, so that it can stand alone on a screen. */

import type { Rows } from './dashboard.ts';
import { stat, timeSinceStart, timeseries } from './panels.ts';
import { AVAILABILITY_IN_ALL, highest, loadRate, orZeroOf } from './queries.ts';
import { RUN, TARGETS } from './variables.ts';

const OBJECTIVE = `max(${highest(`gameday_objective_availability_ratio{${RUN}}`)})`;
const ITERATIONS = `sum(${loadRate('k6_iterations_total')})`;

export const budgetLeft = () =>
  stat({
    title: 'Error budget left',
    description:
      'What remains of the failures that the availability objective allows. Below 0 the objective is broken.',
    unit: 'percentunit',
    decimals: 0,
    noValue: 'No budget (needs a run with an availability objective)',
    query: {
      // An objective of 100 % has no budget: 0 / 0 is no number, and nothing is lost as long as nothing failed.
      expr: `1 - (1 - (${AVAILABILITY_IN_ALL})) / (1 - ${OBJECTIVE}) <= 1 or (${AVAILABILITY_IN_ALL}) >= ${OBJECTIVE}`,
      legend: 'budget left',
    },
    red: { below: 0 },
  });

export const loadPanels = () => [
  timeseries({
    title: 'Iterations',
    description: 'Started iterations, and those that k6 had to drop: with drops the load was not what was asked for.',
    unit: 'ops',
    queries: [
      { expr: ITERATIONS, legend: 'done' },
      { expr: orZeroOf(`sum(${loadRate('k6_dropped_iterations_total')})`, ITERATIONS), legend: 'dropped' },
    ],
  }),
  timeseries({
    title: 'Attempts by outcome',
    description: 'Single requests of the client, before retries hide them. A refusal is definite, a time-out is not.',
    unit: 'ops',
    queries: [{ expr: `sum by (outcome) (${loadRate('k6_attempts_total')})`, legend: '{{outcome}}' }],
  }),
];

export const scrapePanels = () => [
  timeseries({
    title: 'Targets up',
    overStep: 'min',
    description: 'Whether each target was scraped. Without data a criterion is inconclusive, never passed.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: `up{${TARGETS}}`, legend: '{{job}} {{node}}' }],
  }),
  timeseries({
    title: 'Scrape duration',
    description: 'Time to read each target. Close to the scrape interval, samples get lost.',
    unit: 's',
    queries: [{ expr: `scrape_duration_seconds{${TARGETS}}`, legend: '{{job}} {{node}}' }],
  }),
];

/** A system's own rows, with these panels added. */
export function systemRows(own: Omit<Rows, 'k6' | 'telemetry'> & Partial<Rows>): Rows {
  return {
    ...own,
    slo: [...own.slo, budgetLeft()],
    k6: loadPanels(),
    telemetry: [...(own.telemetry ?? []), timeSinceStart(), ...scrapePanels()],
  };
}
