import { expect, test } from '@jest/globals';
import { Samples } from '../wire/testing/samples.ts';
import { PRODUCTION } from './environment.ts';
import { Offers } from './offers.ts';

const samples = new Samples(5);
const { offeredBytes, renewMs } = PRODUCTION.limits;
const parts = {
  standing: { height: 0, view: 0 },
  validators: { stakes: [1, 1, 1], processOf: (node: number) => node },
};

test('a process that has used up its limit can still report and propose for the next checkpoint', () => {
  const offers = new Offers(parts);
  const reports = (reporter: number) =>
    offers.takeStatement(1, { type: 'report', report: { ...samples.report(), reporter, height: 1 } }, offeredBytes);
  const proposes = (view: number) => {
    const checkpoint = { id: '', previous: '', height: 1, reports: [] };
    const proposal = { ...samples.proposal(), leader: 1, view, checkpoint };
    return offers.takeStatement(1, { type: 'proposal', proposal }, 1);
  };
  expect(offers.take(1, 2, offeredBytes)).toBe(true);
  expect([reports(2), reports(1), reports(1)]).toEqual([false, true, false]);
  expect([proposes(9), proposes(0), proposes(0), proposes(1)]).toEqual([false, true, false, true]);
});

test('requested reports have a limit for each process, which is renewed without a checkpoint', () => {
  let nowMs = 0;
  const offers = new Offers(parts, { ...PRODUCTION, clock: { ...PRODUCTION.clock, now: () => nowMs } });
  expect([1, 1, 2].map((process) => offers.takeRequested(process, offeredBytes))).toEqual([true, false, true]);
  nowMs += renewMs + 1;
  expect(offers.takeRequested(1, offeredBytes)).toBe(true);
});
