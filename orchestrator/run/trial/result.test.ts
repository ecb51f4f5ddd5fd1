import { expect, test } from '@jest/globals';
import { trialResult } from './result.ts';

const LOSS = { durable: false, isExact: true, lostWrites: 3, writes: 100, lost: [], occurrences: { from: 1500 } };

function result(more: object) {
  const checkers = { history: { operations: 100 }, durability: LOSS, problems: {} };
  return trialResult(
    { scenario: { examinesMembers: true }, checkers, faults: [], load: { from: 1000 }, ...more } as never,
    new Set(),
  );
}

test('a loss counts even if the system serves nobody in the end', () => {
  expect(result({ servesNobody: true })).toMatchObject({
    objections: [{ checker: 'durability', firstAtMs: 500 }],
    problem: 'no node was serving clients when the run ended',
  });
});

test('nothing counts that was read through a bridge which had failed', () => {
  const error = { code: 'MANIFEST_ANSWER', message: 'in the manifest, `readAll` returned 1' };
  expect(result({ error })).toMatchObject({ objections: [], judged: [], problem: error.message });
});

test('a trial is not clean if a container has crashed and runs again', () => {
  const exits = [{ name: 'api:1', at: 3000, how: 'exited with code 134', wasRestarted: true }];
  expect(result({ exits }).problem).toMatch(/^api:1 exited with code 134 2s after the load began, without a fault/);
});
