import { expect, test } from '@jest/globals';
import { Reports } from './reports.ts';
import { reportBy } from './statements.ts';
import { digest } from './testing/content.ts';
import type { Id, Report } from './types.ts';

function reportOf(reporter: number, ...tips: Id[]): Report {
  return reportBy([reporter], { height: 1, tips, loose: [] }, digest).report;
}

function checkpointOf(reports: readonly Report[]) {
  return { id: 'c', height: 1, previous: '', reports: reports.map(({ id }) => id) };
}

test('a checkpoint has its reports when all have come or were found, with every vertex that they show', () => {
  const known = new Set<Id>();
  const reports = new Reports({ isKnown: (id) => known.has(id) });
  const [sent, found] = [reportOf(0, 'a', 'b'), reportOf(1, 'c')];
  const checkpoint = checkpointOf([sent, found]);
  const steps = [
    () => reports.receive(sent),
    () => known.add('a'),
    () => known.add('b'),
    () => reports.found(found),
    () => known.add('c'),
  ];
  const lacking = steps.map((step) => {
    step();
    return reports.firstLacking(checkpoint);
  });
  expect(lacking).toEqual([sent.id, sent.id, found.id, found.id, undefined]);
  expect([reports.of(checkpoint), reports.received]).toEqual([[sent, found], [sent]]);
});

test('waiting for the reports of a checkpoint does not look at those again that are complete', () => {
  const reports = new Reports({ isKnown: () => true });
  const all = Array.from({ length: 100 }, (_, reporter) => reportOf(reporter));
  const checkpoint = checkpointOf(all);
  const get = reports.get.bind(reports);
  let lookUps = 0;
  reports.get = (id) => {
    lookUps += 1;
    return get(id);
  };
  for (const report of all) {
    expect(reports.of(checkpoint)).toBeNull();
    reports.receive(report);
  }
  expect(reports.of(checkpoint)).toEqual(all);
  expect(lookUps).toBeLessThanOrEqual(3 * all.length);
});
