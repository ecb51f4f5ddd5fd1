import { expect, test } from '@jest/globals';
import { trialResult } from './result.ts';

const objectionsIn = (record: object) =>
  trialResult({ scenario: { examinesMembers: true }, ...record } as never, new Set()).objections;
const fault = (kind: string, injectedAt: number) => ({ kind, injectedAt, healedAt: injectedAt + 500 });

test('the suspects of a loss are the faults at its time, and the next one', () => {
  const occurrences = { from: 10_000, to: 11_000 };
  const durability = { durable: false, isExact: true, lostWrites: 3, writes: 100, lost: [], occurrences };
  const faults = [
    fault('pause', 2000),
    fault('partition', 9800),
    fault('power_failure', 18_000),
    fault('kill', 19_000),
  ];
  expect(
    objectionsIn({ checkers: { durability, problems: {}, history: {} }, faults, load: { from: 0 } }),
  ).toMatchObject([{ suspects: ['partition', 'power_failure'] }]);
});

test('crashes are of one kind if their lines differ only in numbers, ids and paths', () => {
  const causes = [
    'panic: index 17 of 8e9e05c5 is beyond /tmp/runs/a/node_0/log',
    'panic: index 4 of 91bc3c39 is beyond /tmp/runs/b/node_2/log',
    'panic: the term went back',
  ];
  const breakdowns = causes.map((cause) => ({ kind: 'crash', cause, text: cause }));
  const [first, second, third] = objectionsIn({ faults: [], breakdowns, casualties: causes }).map(
    ({ anomaly }) => anomaly,
  );
  expect(second).toBe(first);
  expect(third).not.toBe(first);
});

test('an orderly end for lack of peers is marked, and a panic about them is not', () => {
  const causes = ['error: the session has expired', 'panic: unknown peer'];
  const breakdowns = causes.map((cause) => ({ kind: 'crash', cause, text: cause }));
  const objections = objectionsIn({ faults: [], breakdowns, casualties: causes });
  expect(objections.map(({ lacksPeers }) => lacksPeers)).toEqual([true, undefined]);
});
