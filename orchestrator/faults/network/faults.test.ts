import { expect, test } from '@jest/globals';
import type { Counts, Network } from '../../members/network.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { plan, setUp } from '../testing/scheduler.ts';
import { networkFaults } from './faults.ts';

/** Schedules a fault on three members, and returns its record and the links that it strikes, as `0>1`. Clients are -1. */
async function strike(change: Partial<FaultPlan>, counts: Counts = { packets: 1 }) {
  const links: string[] = [];
  const set: Network['set'] = async (rule) => {
    links.push(...rule.links.map(({ from, to }) => `${from}>${to}`));
    return async () => counts;
  };
  const { clock, scheduler, run } = setUp([plan({ kind: 'partition', ...change })], () => networkFaults({ set }, 3));
  await clock.drive(run());
  return { links: links.join(' '), record: scheduler.outcomes[0]! };
}

test.each<[string, Partial<FaultPlan>, string]>([
  ['a pair', { containers: [0], peers: [2] }, '0>2 2>0'],
  ['what the first of a pair sends', { containers: [0], peers: [2], parameters: { direction: 'out' } }, '0>2'],
  ['what the first of a pair is sent', { containers: [0], peers: [2], parameters: { direction: 'in' } }, '2>0'],
  ['each replica of a service, as of a group', { containers: [0, 1] }, '0>1 0>2 1>0 1>2 2>0 2>1'],
  ['a node', { target: 'node:1' }, '0>1 1>0 1>2 2>1'],
  ['what a node sends', { target: 'node:0', parameters: { direction: 'out' } }, '0>1 0>2'],
  ['what a node is sent', { target: 'node:0', parameters: { direction: 'in' } }, '1>0 2>0'],
  ['a node and its clients', { target: 'node:1', parameters: { clients: true } }, '0>1 1>0 1>2 2>1 -1>1'],
  ['with a loss, what is sent to the target', { kind: 'packet_loss', target: 'node:1' }, '0>1 2>1'],
  ['all links between groups', { groups: [{ nodes: [0, 2] }, { nodes: [1] }] }, '0>1 1>0 1>2 2>1'],
  ['a bridge', { groups: [{ nodes: [0, 1] }, { nodes: [1, 2] }] }, '0>2 2>0'],
  ['groups, and no container outside them', { groups: [{ nodes: [0] }, { nodes: [1] }] }, '0>1 1>0'],
])('strikes %s', async (_, change, links) => {
  expect((await strike(change)).links).toBe(links);
});

test('a pair that is never healed loses nobody, so both sides are still judged', async () => {
  expect((await strike({ containers: [0], peers: [2], isPermanent: true })).record.lost).toEqual([]);
});

test.each<[Counts, string]>([
  [{ packets: 0 }, 'it affected no packets'],
  [{ packets: 0 }, 'add `clients: true`'],
  [{ hasTraffic: false, wasHidden: false }, 'nothing was sent'],
  [{ hasTraffic: true, wasHidden: false, bypass: 'node 0 talked to node 1 directly' }, 'directly while it lasted'],
])('%j proves no effect', async (counts, reason) => {
  const { record } = await strike({ target: 'node:0' }, counts);
  expect([record.effect, record.noEffect]).toEqual([undefined, expect.stringContaining(reason)]);
});
