import { expect, test } from '@jest/globals';
import type { RunRecord } from '../../model/record.ts';
import type { Traffic } from '../traffic.ts';
import { receivedFindings } from './received.ts';

test('a pod behind a proxy that gave no reading is told that it needs a shell', () => {
  const routes = { all: [{ address: 'edge:80', service: 'edge' }], tested: ['api'], intakes: [] };
  const record = { routes, faults: [], kubernetes: {} } as unknown as RunRecord;
  const traffic = { requests: [{ address: 'edge:80', all: 100 }] } as unknown as Traffic;
  const text = JSON.stringify(receivedFindings(record, traffic));
  expect(text).toMatch(/nothing shows whether they reached api.*`sh`/);
  expect(text).not.toContain('kubernetes.tested');
});
