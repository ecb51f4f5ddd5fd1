import { expect, test } from '@jest/globals';
import type { FaultRecord } from '../../model/record.ts';
import { inputOf } from '../testing/evidence.ts';
import { faultFindings } from './faults.ts';

const planned = { name: 'dies', kind: 'kill', target: 'any' } as const;
const done = { ...planned, injectedAt: 1, healedAt: 2, effect: 'its 2 processes ended' };

function findings(faults: Partial<FaultRecord>[], count?: number): string[] {
  const scenario = { faults: [{ ...planned, repeat: count && { count } }] };
  return faultFindings(inputOf({ faults, scenario })).map(({ result, text }) => `${result}: ${text}`);
}

test.each<[Partial<FaultRecord>[], string]>([
  [[done], 'pass: dies: its 2 processes ended'],
  [[{ ...done, effect: undefined }], 'pass: dies: injected and healed'],
  [[], 'inconclusive: fault "dies" was never injected'],
  [[planned], 'inconclusive: fault "dies" was never injected'],
  [[{ ...planned, error: 'no such node' }], 'inconclusive: fault "dies" (kill any): no such node'],
  [[{ ...done, noEffect: 'it went on' }], 'inconclusive: fault "dies" (kill any): it went on'],
  [[{ ...done, healedAt: undefined }], 'inconclusive: fault "dies" was never healed'],
])('%j is %s', (faults, finding) => expect(findings(faults)).toEqual([finding]));

test('each injection of a repeated fault counts', () => {
  const second = { ...done, injection: 2 };
  expect(findings([done, second], 2)).toEqual(['pass: dies: 2 times; the last time its 2 processes ended']);
  expect(findings([done, { ...second, noEffect: 'it went on' }], 2)).toEqual([expect.stringContaining('"dies-2"')]);
  expect(findings([done, { ...second, lateMs: 5000 }, planned], 3)).toEqual([
    expect.stringMatching(/^inconclusive: fault "dies" was injected only 2 of 3 times; 1 were late/),
  ]);
});
