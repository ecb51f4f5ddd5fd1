import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { RunDirectories } from './directory.ts';

const downloads = mkdtempSync(join(tmpdir(), 'gameday-downloads-'));
afterAll(() => rmSync(downloads, { recursive: true }));
const directories = new RunDirectories(join(downloads, '.gameday'));

function run(artifact: string, id: string, result: string): string {
  const path = join(downloads, artifact, id);
  mkdirSync(path, { recursive: true });
  writeFileSync(join(path, 'run.json'), JSON.stringify({ verdict: { result } }));
  writeFileSync(join(path, 'report.html'), '');
  writeFileSync(join(downloads, artifact, 'results.json'), '{}');
  return path;
}

const calm = run('linux', '20260102T030405Z-calm-0001', 'pass');
const unsure = run('linux', '20260102T030406Z-unsure-0002', 'inconclusive');
const broken = run('macos', '20260102T030407Z-broken-0003', 'fail');

test('an artifact stands for its worst run, and so does a folder of artifacts', () => {
  expect(directories.find('linux', downloads)).toMatchObject({ path: unsure, others: [calm] });
  expect(directories.find('.', downloads)).toMatchObject({ path: broken, others: [unsure, calm] });
});

test('inside an artifact or a run, no argument is needed', () => {
  expect(directories.find(undefined, join(downloads, 'macos')).path).toBe(broken);
  expect(directories.find(undefined, calm).path).toBe(calm);
  expect(() => directories.find(undefined, downloads)).toThrow('there are no runs yet');
});

test('an archive has to be unpacked', () => {
  writeFileSync(join(downloads, 'linux.zip'), '');
  expect(() => directories.find('linux.zip', downloads)).toThrow('unpack it');
});
