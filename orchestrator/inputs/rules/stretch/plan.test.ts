import { expect, test } from '@jest/globals';
import type { Criterion } from '../../../model/scenario.ts';
import { listSituations, type Schedule } from './plan.ts';

/** Returns each situation as its fault and the seconds that go on. */
function situations(criterion: Partial<Criterion>, ...faults: Schedule['faults']): string[] {
  const schedule = { loading: { from: 0, to: 30 }, faults, scrapeMs: 1 };
  return listSituations({ alert: 'A', expect: 'silent', ...criterion }, schedule).map(
    ({ fault = 'healthy', measured }) => `${fault} ${measured ? `${measured.from}-${measured.to}` : 'too short'}`,
  );
}

const DIES = { name: 'dies', from: 4, healedAt: 13, to: 16 };

test('without faults the whole load goes on', () => {
  expect(situations({})).toEqual(['healthy 0-30']);
});

test('of a fault the last two thirds go on, and of the time after its recovery the second half', () => {
  expect(situations({}, DIES)).toEqual(['healthy 23-30', 'dies 7-13']);
  expect(situations({ outside: 'faults' }, DIES)).toEqual(['healthy 23-30']);
  expect(situations({ during: 'dies' }, DIES)).toEqual(['dies 7-13']);
  expect(situations({ expect: 'firing', during: 'dies' }, DIES)).toEqual(['healthy 23-30', 'dies 7-13']);
});

test('the time before a fault goes on if it is ample, or the only one', () => {
  expect(situations({ outside: 'faults' }, { ...DIES, from: 10 })).toEqual(['healthy 0-10', 'healthy 23-30']);
  expect(situations({ outside: 'faults' }, { ...DIES, to: 28 })).toEqual(['healthy 0-4']);
});

test('three scrapes do not tell how a fault would go on', () => {
  expect(situations({ during: 'dies' }, { ...DIES, healedAt: 7 })).toEqual(['dies too short']);
});
