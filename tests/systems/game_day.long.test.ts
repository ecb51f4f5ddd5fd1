// @needs fast-machine

/** The game day of `npm start`, as a person runs it: a leader dies under load, and everything that is promised of such a run. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { panelProblems } from './testing/series.ts';

const playground = new Playground();
let ended: Awaited<ReturnType<Playground['run']>>;

beforeAll(async () => {
  ended = await playground.run('start');
});
afterAll(() => playground.remove());

test('the missing node was noticed, and nothing else was wrong', () => {
  const { criteria } = playground.record().verdict!;
  const noticed = criteria.find(({ alert }) => alert === 'TargetMissing')!;
  expect(noticed.faultsActive).toEqual(['leader-dies']);
  expect(criteria.filter(({ result }) => result !== 'pass')).toEqual([]);
  expect(criteria.length).toBeGreaterThanOrEqual(20);
});

test('it passes, and says so', () => {
  expect(ended.stdout).toMatch(/^✔ PASS .*^ {2}kv-leader-kill: /ms);
  expect(ended.code).toBe(0);
});

test('it ends within two minutes, of which judging takes seconds', () => {
  const { startedAt, verdict, phases } = playground.record();
  expect(verdict!.judgedAt - startedAt).toBeLessThan(120_000);
  const { from, to } = phases.find(({ name }) => name === 'judging')!;
  expect(to! - from).toBeLessThan(10_000);
});

test('the leader was killed, clients were served again, and the node came back', () => {
  const [fault] = playground.record().faults;
  expect(fault).toMatchObject({ kind: 'kill', target: 'leader', healthBefore: '3/3', healthAfter: '3/3' });
  expect(fault!.serviceRecoveredAt! - fault!.injectedAt!).toBeLessThan(5_000);
  expect(fault!.recoveredAt! - fault!.healedAt!).toBeLessThan(30_000);
});

test('every query of every dashboard returns data', async () => {
  expect(await panelProblems(playground, 'overview', 'kv', 'faults')).toEqual([]);
});

test('the reports are there, and the page has charts', () => {
  const html = readFileSync(join(playground.runDirectory, 'report.html'), 'utf8');
  expect(html.includes('data-chart=')).toBe(true);
  expect(html.includes('leader-dies')).toBe(true);
  expect(readFileSync(join(playground.runDirectory, 'junit.xml'), 'utf8')).toContain('failures="0"');
});
