import { expect, test } from '@jest/globals';
import { alertShapes } from '../rules/catalogue.ts';
import { parseRules } from '../rules/rule_set.ts';
import { load } from './testing/scenario.ts';

const RULES = [
  { alert: 'Down', expr: 'up == 0', for: '10m' },
  { alert: 'Errors', expr: 'rate(errors[5m]) > 1', for: '10m' },
  { alert: 'Drops', expr: 'rate(drops[5m]) > 1', for: '10m' },
  { alert: 'Disk', expr: 'predict_linear(free[6h], 3600) < 0' },
  { alert: 'AtNight', expr: 'errors > 0 and on () hour() < 6', for: '10m' },
  { alert: 'Shared', expr: 'deriv(free[6h]) < hour()', labels: { system: 'gameday' } },
];
const text = JSON.stringify({ groups: [{ name: 'a', rules: RULES }] });
const alerts = alertShapes(parseRules([{ name: 'alerts/a.yml', text }], 1000));

async function warnings(duration: string, criterion: string): Promise<string[]> {
  const scenario = `version: 2\nid: x\ntitle: X\nsystem: kv
load: { script: kv/steady.ts, rate: 10/s, duration: ${duration} }\ncriteria: [{ ${criterion} }]`;
  return (await load(scenario, {}, { alerts: async () => alerts })).warnings.map(({ message }) => message);
}

const OTHERS = 'alert: others, expect: silent, stretch: auto';
const CALENDAR = 'it cannot be stretched: `hour()` depends on when the run takes place';

test("of the system's other alerts, those that cannot be judged are named with the reason", async () => {
  expect(await warnings('20s', OTHERS)).toEqual([`AtNight will not be judged: ${CALENDAR}`]);
  expect(await warnings('3s', OTHERS)).toContain(
    'Down, Errors, Drops and Disk will not be judged: each needs 4s of load even in stretched time, but has 3s',
  );
  expect(await warnings('3s', OTHERS)).toContainEqual(expect.stringContaining("none of the system's own alerts"));
});

test('a named alert that cannot be stretched will be inconclusive', async () => {
  expect(await warnings('20s', 'alert: Errors, expect: firing, stretch: auto')).toEqual([]);
  expect(await warnings('20s', 'alert: AtNight, expect: firing, stretch: auto')).toContain(
    `AtNight will be inconclusive: ${CALENDAR}`,
  );
});

test.each([
  ['alert: Down, expect: firing, within: 5m, stretch: auto', '`within` cannot be used with `stretch: auto`'],
  ['alert: others, expect: silent, stretch: 60', '`others` can have'],
  ['alert: Down, expect: silent, stretch: yes', 'auto, or a whole factor from 2 to 100000'],
  ['alert: Down, expect: silent, stretch: 1', 'auto, or a whole factor from 2 to 100000'],
])('{ %s } is refused', async (criterion, message) => {
  await expect(warnings('20s', criterion)).rejects.toThrow(message);
});
