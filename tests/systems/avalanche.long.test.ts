// @needs quiet-machine

/** QR-Avalanche through the orchestrator: many nodes in a process, transactions that were signed before the load, every input spent twice. */
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { reportWindow } from '../../orchestrator/report/input.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { askSeries, panelProblems } from './testing/series.ts';

const playground = new Playground();

beforeAll(() => playground.runScenario('avalanche/drills/healthy'));
afterAll(() => playground.remove());

test('a run without faults keeps every alert silent that is not about speed, and leaves no process', () => {
  const { criteria } = playground.record().verdict!;
  expect(criteria.length).toBeGreaterThan(10);
  expect(criteria.filter(({ alert, result }) => result !== 'pass' && !alert.endsWith('Slow'))).toEqual([]);
  expect(playground.processes()).toEqual([]);
});

test('every query of the dashboard has data, and of each pair one transaction was final and the other one lost', async () => {
  // The scenario has no objective `availability`, and so no budget.
  expect(await panelProblems(playground, 'avalanche')).toMatchObject([
    { panel: 'Error budget used', problem: 'returned no data' },
  ]);
  const query = 'max by (outcome) (max_over_time(k6_operations_total{operation="write"}[2m]))';
  const pairs = await askSeries(playground, (api) => api.query(query, reportWindow(playground.record()).to));
  const [decided, others] = ['ok', 'failed'].map((outcome) => pairs.find(({ labels }) => labels.outcome === outcome));
  // 5 a second for 55 s.
  expect(decided!.value).toBeGreaterThan(265);
  expect(others!.value).toBe(0);
});
