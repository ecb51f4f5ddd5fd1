import { expect, test } from '@jest/globals';
import { faultFindings } from './faults.ts';

test.each([
  [{ recoveredAt: 2 }, 'roll: it ended, in 2 steps'],
  [{}, 'it was not finished'],
  [{ recoveredAt: 2, error: 'the roll stopped' }, 'the roll stopped'],
])('a rolling restart whose last step has %j', (last, text) => {
  const step = { name: 'roll', kind: 'restart', target: 'all', effect: 'it ended' };
  const faults = [
    { ...step, recoveredAt: 1 },
    { ...step, ...last },
  ];
  const record = { scenario: { faults: [{ ...step, roll: {} }] }, faults, nodes: [] };
  expect(faultFindings({ record } as never)[0]!.text).toContain(text);
});
