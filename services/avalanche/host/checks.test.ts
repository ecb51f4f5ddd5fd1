import { expect, test } from '@jest/globals';
import { decodeReport, encodeReport } from '../wire/codec.ts';
import { Samples } from '../wire/testing/samples.ts';
import { Checks } from './checks.ts';

const report = (signers?: number[]) => new Samples(1).report({ reporter: 0, signers });

test('a node signs for others of its own process only', async () => {
  const checks = new Checks(
    { verify: async () => true },
    { publicKeys: [new Uint8Array(1)], processOf: (index) => Math.floor(index / 3) },
  );
  expect([await checks.report(report([0, 2])), await checks.report(report([0, 2, 3]))]).toEqual([true, false]);
});

test('signers are part of the id, and none can be named twice', () => {
  expect(new Set([undefined, [0, 1], [0, 2]].map((signers) => report(signers).id)).size).toBe(3);
  for (const signers of [[0], [0, 1, 1], [1, 2]])
    expect(() => decodeReport(encodeReport(report(signers)))).toThrow('signers');
});
