import { expect, test } from '@jest/globals';
import { plan, setUp } from '../../../faults/testing/scheduler.ts';
import type { Fault } from '../../../faults/types.ts';
import type { FaultPlan } from '../../../model/scenario.ts';
import { linksOf, needsFilters } from './faults.ts';

/** Schedules a partition on three members, and returns its record and the links that it strikes, as `0>1`. */
async function strike(change: Partial<FaultPlan>) {
  const links: string[] = [];
  const partition: Fault = {
    kind: 'partition',
    available: () => true,
    async inject(given) {
      links.push(...linksOf(given, cluster.nodes).map(({ from, to }) => `${from}>${to}`));
      return async () => undefined;
    },
  };
  const { clock, cluster, scheduler, run } = setUp([plan({ kind: 'partition', ...change })], () => ({ partition }));
  await clock.drive(run());
  return { links: links.join(' '), record: scheduler.outcomes[0]! };
}

test.each<[string, Partial<FaultPlan>, string]>([
  ['a pair', { containers: [0], peers: [2] }, '0>2 2>0'],
  ['what the first of a pair sends', { containers: [0], peers: [2], parameters: { direction: 'out' } }, '0>2'],
  ['what the first of a pair is sent', { containers: [0], peers: [2], parameters: { direction: 'in' } }, '2>0'],
  ['a service, whose replicas still reach each other', { containers: [0, 1] }, '0>2 1>2 2>0 2>1'],
  ['a node', { target: 'node:1' }, '0>1 1>0 1>2 2>1'],
  ['groups, and no container outside them', { groups: [{ nodes: [0] }, { nodes: [1] }] }, '0>1 1>0'],
])('strikes %s', async (_, change, links) => {
  expect((await strike(change)).links).toBe(links);
});

test('a pair that is never healed loses nobody, so both sides are still judged', async () => {
  expect((await strike({ containers: [0], peers: [2], isPermanent: true })).record.lost).toEqual([]);
});

test('a partition needs filters if it names a service, also through `same`, or has a direction', () => {
  const plans = [
    plan({ name: 'db-dies', target: 'db', containers: [2] }),
    plan({ name: 'node-dies', target: 'node:0' }),
    plan({ name: 'db', kind: 'partition', target: 'same', after: { fault: 'db-dies', waitMs: 0 } }),
    plan({ name: 'node', kind: 'partition', target: 'same', after: { fault: 'node-dies', waitMs: 0 } }),
    plan({ name: 'deaf', kind: 'partition', target: 'node:0', parameters: { direction: 'in' } }),
    plan({ name: 'slow', kind: 'latency', target: 'any' }),
  ];
  expect(plans.filter((each) => needsFilters(each, plans)).map(({ name }) => name)).toEqual(['db', 'deaf', 'slow']);
});
