import { expect, test } from '@jest/globals';
import { planTasks } from './plan.ts';
import { sampleBug } from './testing/samples.ts';

const BUGS = [
  sampleBug({ id: 'a', half: 'unseen' }),
  sampleBug({ id: 'b', half: 'new' }),
  sampleBug({ id: 'c', half: 'known', nodes: 3 }),
  sampleBug({ id: 'd', half: 'known', mended: { defect: 'other' } }),
];
const idsFor = (settings: object) => [...new Set(planTasks(BUGS, settings).map(({ subject }) => subject.id))];

test('the new bugs run only if they are named', () => {
  expect(idsFor({})).toEqual(['a', 'c', 'd']);
  expect(idsFor({ half: ['new'] })).toEqual(['b']);
  expect(() => idsFor({ bugs: ['b'] })).toThrow('only if --half names new');
});

test.each([
  [{ half: ['tunin'] }, 'did you mean "tuning"'],
  [{ bugs: ['z'] }, '--bugs z: expected one or more of a, b, c, d'],
  [{ contenders: ['new'] }, 'expected one or more of current, old, random'],
])('%j is refused', (settings, message) => {
  expect(() => idsFor(settings)).toThrow(message);
});

test('the contenders of a bug follow each other, and take turns at being first', () => {
  const tasks = planTasks(BUGS, { half: ['known'], seeds: 2, contenders: ['old', 'current'] });
  expect(tasks.map(({ subject, seed, contender }) => `${subject.id}${seed} ${contender}`).join()).toBe(
    'c1 current,c1 old,d1 old,d1 current,c2 old,c2 current,d2 current,d2 old',
  );
});

test('each mended version is searched once, for 30 minutes', () => {
  expect(planTasks(BUGS, { mended: true })).toMatchObject([
    { subject: { id: 'a+1', parameters: { defect: 'none' }, nodes: undefined }, contender: 'current', minutes: 30 },
    { subject: { id: 'd', parameters: { defect: 'other' }, nodes: 1 }, contender: 'current', minutes: 30 },
  ]);
});

test('a result is not reused for another time, version or symptom', () => {
  const keyOf = (fields: object, settings = {}) => planTasks([sampleBug(fields)], settings)[0]!.key;
  const crashes = [/a/, /b/].map((crash) => keyOf({ symptoms: [{ crash }] }));
  const keys = [
    keyOf({}),
    keyOf({}, { minutes: 1 }),
    keyOf({}, { mended: true, minutes: 5 }),
    keyOf({ affected: {} }),
    ...crashes,
  ];
  expect(new Set(keys).size).toBe(keys.length);
  expect(keyOf({ title: 'Another' }, { seeds: 9 })).toBe(keys[0]);
});
