import { describe, expect, test } from '@jest/globals';
import { generateKvPlan } from './plan.ts';
import { runKv } from './run.ts';

describe('one seed explains a run', () => {
  test('the same plan gives the same trace, another seed another one', () => {
    const hash = (seed: number) => runKv(generateKvPlan(seed)).traceHash;
    const once = [1, 2, 3, 4, 5, 6, 7, 8].map(hash);
    expect([1, 2, 3, 4, 5, 6, 7, 8].map(hash)).toEqual(once);
    expect(new Set(once).size).toBe(once.length);
    expect(once[0]).toMatch(/^[0-9a-f]{16}$/);
  });

  test('a plan is plain data, and reading a trace changes nothing', () => {
    const plan = generateKvPlan(7);
    const copy = JSON.parse(JSON.stringify(plan)) as typeof plan;
    const seen: string[] = [];
    const read = runKv(copy, { traceLines: 50, onTrace: (line) => seen.push(line) });
    const plain = runKv(plan);
    expect({ ...read, trace: [] }).toEqual(plain);
    expect(read.trace).toEqual(seen.slice(-50));
    expect(
      seen.some((line) => / ms {2}\d→\d append, term \d+, after \d+@\d+: \d+@\d+ update r\d+ "v\d+"/.test(line)),
    ).toBe(true);
  });

  test('a smaller plan is a plan: every second operation, no faults', () => {
    const plan = generateKvPlan(3);
    const operations = plan.operations.filter((_, i) => i % 2 === 0);
    const outcome = runKv({ ...plan, operations, faults: [] });
    expect(outcome.failure).toBeNull();
    expect(outcome.stats['fault.crash']).toBeUndefined();
  });
});

describe('after healing', () => {
  test('a cluster that cannot recover is a failure of liveness, and says what is missing', () => {
    const plan = generateKvPlan(3);
    const forever = { kind: 'isolate', target: { role: 'leader', nth: 0 }, direction: 'both', forUs: 1 } as const;
    // Nobody ever votes: there is no leader.
    const variation = { rules: { grantsVote: () => false } };
    const outcome = runKv({ ...plan, faults: [{ ...forever, atUs: 1 }] }, { variation });
    expect(outcome.failure).toMatchObject({
      kind: 'liveness',
      invariant: 'leader',
      message: '20 s after healing: nobody leads',
    });
    expect(outcome.endUs).toBe(plan.healAtUs + plan.recoverWithinUs);
  });
});
