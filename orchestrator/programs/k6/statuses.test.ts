import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { namedStatuses } from './statuses.ts';

const directory = mkdtempSync(join(tmpdir(), 'statuses-'));
afterAll(() => rmSync(directory, { recursive: true }));

function named(source: string): number[] {
  writeFileSync(join(directory, 'load.js'), source);
  return namedStatuses(join(directory, 'load.js'));
}

test.each([
  ['check(r, { gone: (r) => [404, 410].includes(r.status) })', [404, 410]],
  ['check(r, { invalid: (r) => r.status === 400 })', [400]],
  ["thresholds: { http_req_duration: ['p(95)<400'] }\n// never 404\nr.status === 200", []],
])('%s names %j', (source, statuses) => expect(named(source)).toEqual(statuses));

test('a script that accepts all below 500 names all of them', () => expect(named('r.status < 500')).toContain(418));

test('the statuses that are written down for the workloads are those in their code', () => {
  const script = join(PROJECT_ROOT, 'loadtests/workloads/main.ts');
  expect(new Set(namedStatuses(script))).toEqual(new Set(named(`import ${JSON.stringify(script)};`)));
});
