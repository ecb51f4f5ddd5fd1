import { expect, test } from '@jest/globals';
import { describeMissing, underFault } from './sentence.ts';
import { RUN } from './testing/judgement.ts';

const KILL = { name: 'kill', from: 10_000, healedAt: 20_000, to: 25_000 };
const AGAIN = { name: 'kill', from: 40_000, healedAt: 50_000, to: 50_000 };
const FULL = { name: 'full', from: 16_000, healedAt: 17_000, to: 17_000 };
const SLOW = { name: 'slow', from: 15_000, healedAt: 18_000, to: 18_000 };

test.each([
  ['within a fault', 11_000, 14_000, ' during the fault "kill"'],
  ['within two', 17_000, 18_000, ' during the faults "kill" and "slow"'],
  ['within three', 16_000, 17_000, ' during the faults "kill", "slow" and "full"'],
  ['beyond its end', 18_000, 30_000, ', 2 s of it during the fault "kill"'],
  ['while the system recovered', 21_000, 22_000, ' while the system recovered from the fault "kill"'],
  ['afterwards', 30_000, 31_000, ', 10 s after the fault "kill" was over'],
  ['across two injections of one fault', 19_000, 41_000, ', 2 s of it during the fault "kill"'],
  ['before all faults', 1000, 2000, ' with no fault active'],
])('a time %s', (_, from, to, text) => {
  expect(underFault({ from, to }, [KILL, SLOW, FULL, AGAIN])).toBe(text);
});

test('a run without faults does not claim that there were none', () => {
  expect(underFault({ from: 1000, to: 2000 }, [])).toBe('');
});

test('a run that is too short for the growth of memory says so, in place of a selector', () => {
  const missing = ['gameday_member_time_to_limit_seconds{resource="memory"}'];
  expect(describeMissing(missing, RUN)).toMatch(/^no member ran under load for 2 min without a restart/);
});
