/** `stretch: auto` on runs of 20 to 60 s, against Prometheus' rule manager on hours of the same behaviour. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from '@jest/globals';
import { drawCases, SETTINGS, type Setting } from './testing/oracle/cases.ts';
import { type Comparison, compare, comparisonText, isWrong } from './testing/oracle/comparison.ts';
import { readAlerts } from './testing/oracle/rules.ts';

const SEED = 1;
const CASES_PER_ALERT = 8;

/** One setting without a fault and one with it. */
const SPREAD = [SETTINGS[1]!, SETTINGS[4]!].map((setting): Setting => ({ ...setting, isSpread: true }));

const alerts = readAlerts([readFileSync(new URL('testing/oracle/usual.rules.yml', import.meta.url), 'utf8')]);

let comparisons: Comparison[];
beforeAll(async () => {
  const cases = [...drawCases(alerts, CASES_PER_ALERT, SEED), ...drawCases(alerts, 2, SEED, SPREAD)];
  comparisons = await compare(cases.filter(({ isSeenWhole }) => isSeenWhole));
}, 600_000);

test.each(alerts.map(({ name }) => name))('in Prometheus, %s fires in some cases and not in others', (name) => {
  const outcomes = comparisons.filter((each) => each.case.alert.name === name).map(({ oracle }) => oracle);
  expect(outcomes).toEqual(expect.arrayContaining(['fires', 'silent']));
});

test('no verdict on a behaviour that the run has seen whole differs from Prometheus', () => {
  expect(comparisons.filter(isWrong).map(comparisonText).join('\n')).toBe('');
});

test('at most one in ten is inconclusive or not judged', () => {
  const inconclusive = comparisons.filter(({ result }) => result === 'inconclusive');
  const isRare = inconclusive.length <= comparisons.length / 10;
  expect(isRare ? '' : inconclusive.map(comparisonText).join('\n')).toBe('');
});
