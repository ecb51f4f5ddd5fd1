import { expect, test } from '@jest/globals';
import type { FaultRecord } from '../../model/record.ts';
import { concludeRun } from '../conclusion.ts';
import { type Given, inputOf } from '../testing/evidence.ts';

const KILL = { name: 'dies', kind: 'kill', target: 'leader' } as const;
const STRUCK = { ...KILL, injectedAt: 2000, healedAt: 2200, recoveredAt: 2500, effect: 'its process ended' };
const NO_TARGET = { ...KILL, error: 'no running node matched the target "leader"' };

/** A run in which half of the operations fail. */
function verdict(faults: readonly Partial<FaultRecord>[], { record, ...given }: Given = {}, succeeded = 60) {
  const count = 120;
  return concludeRun(
    inputOf({
      metrics: { iterations: { count }, operations: { count }, operations_succeeded: { count: succeeded } },
      requests: [],
      faults,
      alerts: [{ alert: 'AcknowledgedWriteLost', isOwn: false }],
      scenario: { judge: 'safety', faults: [KILL], notJudged: [{ alert: 'others' }] },
      record: { checkers: { durability: { durable: true, lostWrites: 0, lost: [] }, problems: {} }, ...record },
      ...given,
    }),
  );
}

test('rounds may be missed and thresholds crossed, and the evidence says what was judged', () => {
  const { result, evidence } = verdict([STRUCK, NO_TARGET, KILL], { load: { exitCode: 99 } });
  expect(result).toBe('pass');
  const texts = evidence!.flatMap(({ findings }) => findings.map(({ text }) => text));
  expect(texts).toContainEqual(expect.stringMatching(/^dies: 1 of 3 times .*no running node/));
  expect(texts).toContainEqual(
    expect.stringMatching(/^only safety: 60 acknowledged operations, checked for durability/),
  );
});

test.each<[string, Parameters<typeof verdict>]>([
  ['never took effect: no running node', [[NO_TARGET, KILL]]],
  ['never took effect: no write met it', [[{ ...STRUCK, effect: undefined, noEffect: 'no write met it' }]]],
  ['could not be healed', [[STRUCK, { ...KILL, injectedAt: 3000, error: 'could not be healed: full' }]]],
  ['node 1 stopped unexpectedly', [[STRUCK], { record: { casualties: ['node 1 stopped unexpectedly'] } }]],
  ['had not recovered from "dies"', [[{ ...STRUCK, recoveredAt: undefined }]]],
  ['no node was serving clients', [[STRUCK], { record: { servesNobody: true } }]],
  ['no checker has a result', [[STRUCK], { record: { checkers: { durability: null, problems: {} } } }]],
  ['only 19 acknowledged operations', [[STRUCK], {}, 19]],
])('no pass: %s', (reason, given) => {
  expect(verdict(...given)).toMatchObject({ result: 'inconclusive', reasons: [expect.stringContaining(reason)] });
});
