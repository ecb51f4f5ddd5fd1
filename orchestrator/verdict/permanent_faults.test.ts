import { expect, test } from '@jest/globals';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import { faultFindings } from './evidence/faults.ts';
import { faultWindows } from './facts.ts';
import { inputOf } from './testing/evidence.ts';
import { conclude, during, FIRING_DURING, OUTSIDE, type Row, SILENT, s } from './testing/judgement.ts';

const KILL: FaultRecord = {
  name: 'kill',
  kind: 'kill',
  target: 'leader',
  isPermanent: true,
  lost: [1],
  injectedAt: s(20),
  serviceRecoveredAt: s(22),
  recoveredAt: s(22),
};

function windows(fault: Partial<FaultRecord> = {}, recoverySeconds?: number) {
  const objectives = recoverySeconds ? { recovery: { unit: 'seconds', value: recoverySeconds } } : {};
  const nodes = [0, 1].map((index) => ({ index, url: `http://127.0.0.1:800${index}` }));
  const record = { scenario: { objectives }, nodes, faults: [{ ...KILL, ...fault }] };
  return faultWindows(record as unknown as RunRecord, s(70));
}

test('its window ends with the recovery, at the latest with the objective', () => {
  expect(windows()[0]).toMatchObject({ from: s(20), to: s(22), healedAt: s(70) });
  expect(windows({ recoveredAt: undefined, serviceRecoveredAt: undefined }, 5)[0]!.to).toBe(s(25));
  expect(windows({ recoveredAt: s(40) }, 5)[0]!.to).toBe(s(25));
});

test('a lost node without an address excuses only alerts with its number', () => {
  const run = { faults: windows({ lost: [7] }) };
  const resultOf = (labels: Record<string, string>) => conclude(OUTSIDE, { firing: about(labels), run }).result;
  expect([resultOf({ node: '7' }), resultOf({})]).toEqual(['pass', 'fail']);
});

const about = (labels: Record<string, string>, from = 25) => [{ ...during(from, 71), labels }];
const NAMED = { expect: 'silent', outside: 'kill' } as const;
const STAYS = { annotations: { stays: 'lost data does not come back' } };

test.each<Row>([
  ['a firing during the recovery', OUTSIDE, { firing: [during(23, 30)] }, 'pass', 'outside the faults'],
  ['a later one', OUTSIDE, { firing: [during(50, 55)] }, 'fail', 'during the fault "kill"'],
  ['the way to allow it', OUTSIDE, { firing: [during(50, 55)] }, 'fail', 'and `outside: kill` to the end'],
  ['the lost node', OUTSIDE, { firing: about({ node: '1' }) }, 'pass', 'may fire for the nodes lost to "kill"'],
  ['its address', OUTSIDE, { pending: about({ instance: '127.0.0.1:8001' }) }, 'pass', 'outside the faults'],
  ['another node', OUTSIDE, { firing: about({ node: '0' }) }, 'fail', 'fired'],
  ['the lost node before the fault', OUTSIDE, { firing: about({ node: '1' }, 10) }, 'fail', 'fired'],
  ['the lost node without `outside`', SILENT, { firing: about({ node: '1' }) }, 'fail', 'fired'],
  ['damage at the lost node', OUTSIDE, { firing: about({ node: '1' }), rule: STAYS }, 'fail', 'fired'],
  ['a named fault', NAMED, { firing: [during(50, 71)] }, 'pass', 'never healed, so nothing after it is judged'],
  ['damage after a named fault', NAMED, { firing: [during(65, 71)], rule: STAYS }, 'fail', 'fired'],
  ['an expected firing', FIRING_DURING, { firing: [during(50, 71)] }, 'pass', 'after the injection'],
])('%s', (_, criterion, given, result, reason) => {
  const judged = conclude(criterion, { ...given, run: { faults: windows() } });
  expect(judged).toMatchObject({ result, reason: expect.stringContaining(reason) });
  expect(judged.firing).toHaveLength(given.firing?.length ?? 0);
});

test.each<[Partial<FaultRecord>, string]>([
  [
    { undoneAt: s(80), effect: 'its process ended' },
    'pass: kill: its process ended, and it was never healed: recovery and checkers were judged without node 1',
  ],
  [{ undoneAt: s(80) }, 'inconclusive: fault "kill" (kill leader): its effect was not verified'],
  [{ effect: 'its process ended' }, 'inconclusive: fault "kill" was not undone when the run ended'],
])('the evidence of %j', (change, finding) => {
  const input = inputOf({ faults: [{ ...KILL, ...change }], scenario: { nodes: 3, faults: [{ name: 'kill' }] } });
  expect(faultFindings(input).map(({ result, text }) => `${result}: ${text}`)).toEqual([finding]);
});
