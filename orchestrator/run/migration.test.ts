import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { readMigrated } from './migration.ts';

const path = folderForEachTest();

const SCENARIO = { version: 1, load: {}, objectives: {}, criteria: [], faults: [] };
const OLDEST = {
  version: 1,
  id: 'run',
  system: 'graph',
  scenario: SCENARIO,
  startedAt: 0,
  load: null,
  phases: [],
  nodes: [{ pid: 7 }],
  faults: [],
  inconclusive: [],
};

function read(record: object) {
  writeFileSync(join(path, 'run.json'), JSON.stringify({ ...OLDEST, ...record }));
  return readMigrated({ id: 'run', path });
}

test('a scenario of version 1 gets version 2, and neither judges nor waives other alerts', () => {
  expect(read({}).scenario).toEqual({ ...SCENARIO, version: 2 });
});

test.each([
  [{}, 'processes'],
  [{ nodes: [{}] }, 'elsewhere'],
  [{ nodes: [{}], kubernetes: {} }, 'kubernetes'],
  [{ observed: {} }, 'prometheus'],
  [{ scenario: { ...SCENARIO, simulator: {} } }, 'simulator'],
  [{ backend: 'compose' }, 'compose'],
])('a record with %j ran on %s', (record, backend) => {
  expect(read(record).backend).toBe(backend);
});

test("the files of Gameday's own systems get their present names", () => {
  const files = { rules: [], reference: 'services/graph/document.json' };
  expect(read({}).files.dashboards).toEqual(['grafana/dashboards/graph.json']);
  expect(read({ files }).files.reference).toBe('services/graph/reference.json');
  expect(read({ files, manifestFile: '/home/system.ts' }).files).toEqual(files);
});

test('checkers without a model are those of a register', () => {
  expect(read({ checkers: {} }).checkers?.model).toBe('register');
  expect(read({ checkers: { model: 'set' } }).checkers?.model).toBe('set');
});

test('reasons become findings, and the result stays', () => {
  const reasons = ['k6 crossed a threshold', 'the run was interrupted'];
  expect(read({ verdict: { result: 'fail', criteria: [], reasons } }).verdict).toMatchObject({
    result: 'fail',
    findings: [
      { kind: 'threshold', result: 'fail' },
      { kind: 'run', result: 'inconclusive' },
    ],
  });
});

test('a record of this release stays as it is', () => {
  const verdict = { result: 'pass', criteria: [], reasons: [], findings: [] };
  const record = { scenario: { ...SCENARIO, version: 2 }, backend: 'compose', files: { rules: [] }, verdict };
  expect(read(record)).toEqual({ ...OLDEST, ...record });
});
