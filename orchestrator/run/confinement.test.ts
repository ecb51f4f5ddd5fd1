/** A downloaded run must not lead to other files of this machine. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { RunDirectories } from '../context/directory.ts';
import { ownFilesOf } from '../inputs/system_files.ts';
import { readConfinedRecord } from './confinement.ts';

const RECORD = {
  version: 1,
  id: 'run',
  scenario: { load: {}, objectives: {}, criteria: [], faults: [] },
  startedAt: 0,
  load: null,
  phases: [],
  nodes: [{ log: 'logs/node_0.log' }],
  faults: [],
  inconclusive: [],
};

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'gameday-confinement-'));
  write('private');
  write('run/run.json', JSON.stringify(RECORD));
  write('run/logs/node_0.log');
  write('run/prometheus/prometheus.yml', 'rule_files: [alerts/a.yml]');
  write('run/prometheus/alerts/a.yml');
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(path: string, text = ''): string {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

function link(path: string): void {
  mkdirSync(dirname(join(folder, 'run', path)), { recursive: true });
  symlinkSync(join(folder, 'private'), join(folder, 'run', path));
}

const find = (path: string) => new RunDirectories(join(folder, 'data')).find(path, folder);
const read = () => readConfinedRecord(find('run'));

test('a node may have links among its data', async () => {
  link('nodes/node_0/current');
  expect(await read()).toMatchObject(RECORD);
});

test.each(['report.html', 'run.json.7.tmp', 'tsdb', 'logs/stretch-60.log', 'system/runbooks/A.md'])(
  'a link at %s is refused',
  async (path) => {
    link(path);
    await expect(read()).rejects.toThrow(`${path} is a link`);
  },
);

test.each<[object, string]>([
  [{ nodes: [{ log: '../private' }] }, 'private, which is outside it'],
  [{ nodes: [{ log: 'nodes/current' }] }, 'current, which is outside it'],
  [{ load: { summaryPath: '../private' } }, 'private, which is outside it'],
  [{ load: { earlierSummaryPaths: ['../private'] } }, 'private, which is outside it'],
  [{ scenario: { ...RECORD.scenario, criteria: [{ stretch: '/../../../x' }] } }, 'is not a number'],
])('a record with %j is refused', async (change, message) => {
  link('nodes/current');
  write('run/run.json', JSON.stringify({ ...RECORD, ...change }));
  await expect(read()).rejects.toThrow(message);
});

test('a rule file outside the run is refused', async () => {
  write('run/prometheus/prometheus.yml', 'rule_files: [../../private]');
  await expect(read()).rejects.toThrow('private, which is outside it');
});

describe("the system's files", () => {
  const files = { rules: [], dashboards: ['own.json'], runbooks: 'notes', reference: 'figures.json' };

  function dashboardsOf(run: string): readonly string[] {
    const record = { system: 'shop', home: join(folder, 'home'), manifestFile: write('home/system.ts'), files };
    write('home/own.json');
    write(`${run}/system/dashboards/0-own.json`);
    return ownFilesOf(join(folder, 'root'), record, find(run)).dashboards;
  }

  test.each(['data/runs/a', 'home/.gameday/runs/a'])('are those of the home for %s', (run) => {
    expect(dashboardsOf(run)).toEqual([join(folder, 'home/own.json')]);
  });

  test('are the copies for a download, also if its home is here', () => {
    expect(dashboardsOf('run')).toEqual([join(folder, 'run/system/dashboards/0-own.json')]);
  });

  test("lie in Gameday's folder for a download of one of Gameday's systems", () => {
    const inside = write('root/own.json');
    const named = { rules: [], dashboards: ['own.json', '../private'], runbooks: '..', reference: '../private' };
    expect(ownFilesOf(join(folder, 'root'), { home: folder, files: named }, find('run'))).toEqual({
      dashboards: [inside],
      runbooks: join(folder, 'root/docs/runbooks'),
      reference: undefined,
    });
  });
});
