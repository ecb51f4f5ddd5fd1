/** The history of a project or a download, as the server of `gameday open` shows it. */
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import type { RunDirectory } from '../../context/directory.ts';
import { DataDirectory } from '../../files/data_directory.ts';
import { type ServedReport, serveReport } from '../../report/open.ts';
import { syntheticRecord } from '../../report/testdata/synthetic.ts';
import { entryAt, idAt, served, storeEntry } from '../../report/testing/entries.ts';
import { ProjectHistory } from './project_history.ts';

const root = join(import.meta.dirname, '../../..');
const base = folderForEachTest();
let server: ServedReport | undefined;
afterEach(() => server?.close());

function addFolder(parent: string, id: string, files: Record<string, string>): RunDirectory {
  const path = join(base, parent, id);
  mkdirSync(path, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text);
  return { id, path };
}

const OLDER_RUN = { 'run.json': JSON.stringify(syntheticRecord('fail')), 'report.md': '', 'report.html': 'report' };

/** Returns a function that follows links from the top, as a browser does. */
async function open(opened?: RunDirectory, data = DataDirectory.named(base)) {
  const history = new ProjectHistory(root, data, opened);
  await history.complete();
  server = await serveReport(opened?.path, 0, history);
  return async (...links: string[]) => {
    const response = await fetch(links.reduce((from, link) => new URL(link, from), new URL(server!.url)));
    return response.ok ? response.text() : String(response.status);
  };
}

const linksIn = (page: string, text: string) =>
  [...page.matchAll(new RegExp(`href="([^"]*)">${text}<`, 'g'))].map(([, href]) => href!.replaceAll('&amp;', '&'));

test('with only records, it shows the history, and compares two pruned runs', async () => {
  storeEntry(base, entryAt(0));
  storeEntry(base, entryAt(1, { scenario: 'other' }));
  storeEntry(base, entryAt(2, { served: served(0.2), outcome: 'fail', headline: 'It <b>broke</b>.' }));
  const get = await open();
  const page = await get('/');
  expect(page).toContain('The last run, of load, failed: It &lt;b&gt;broke&lt;/b&gt;.');
  expect(page).toContain('<title>200 ms · 2026-03-04 03:02 UTC · fail</title>');
  expect(page).not.toContain('report.html"');
  const previous = linksIn(page, 'previous');
  expect(previous).toEqual([`compare?a=${idAt(2)}&b=${idAt(0)}`]);
  expect(await get(previous[0]!)).toContain('A failed, and B passed. A is 10 times slower');
  const choices = linksIn(await get(linksIn(page, 'other…')[1]!), 'with this');
  expect(choices).toEqual([`compare?a=${idAt(2)}&b=${idAt(1, 'other')}`, `compare?a=${idAt(1, 'other')}&b=${idAt(0)}`]);
  expect(await get(`compare?a=${idAt(2)}&b=nothing`)).toBe('404');
});

test('a long history has pages, and a page for each scenario', async () => {
  for (let minute = 0; minute < 120; minute += 1)
    storeEntry(base, entryAt(minute, { scenario: minute < 3 ? 'early' : 'load' }));
  const get = await open();
  expect(await get(linksIn(await get('history'), 'older ›')[0]!)).toContain('51 to 100 of 120.');
  expect(await get('history?page=99')).toContain('101 to 120 of 120.');
  expect(await get('history?scenario=early')).toContain('3 runs: 3 pass');
});

test('a gate that was skipped is not said to have passed', async () => {
  const sides = { base: { name: 'main' }, head: { name: 'HEAD' } };
  const systems = [{ system: 'shop', result: 'skipped', reason: 'no changed file affects it' }];
  const gate = { version: 1, id: 'x', startedAt: 1, machine: 'm', sides, systems };
  addFolder('gates', idAt(0, 'gate'), { 'gate.json': JSON.stringify(gate), 'report.md': '' });
  const page = await (await open())('history');
  expect(page).toContain('<h1>The last gate was skipped.</h1>');
  expect(page).not.toContain('1 pass');
});

test('damaged and newer records are named, and hide no other', async () => {
  storeEntry(base, entryAt(0));
  writeFileSync(storeEntry(base, entryAt(1)), '{"version":1,');
  writeFileSync(storeEntry(base, entryAt(2)), '{"version":2}');
  const page = await (await open())('history');
  for (const text of [
    '1 run: 1 pass',
    '1 record that cannot be read',
    `1 record of a later release of Gameday, such as ${base}/history/${idAt(2)}.json`,
  ])
    expect(page).toContain(text);
});

test('an older run gets its record, and one without a report does not', async () => {
  addFolder('runs', idAt(0), OLDER_RUN);
  addFolder('runs', idAt(1), { 'run.json': OLDER_RUN['run.json'] });
  expect(await (await open())('history')).toContain('1 run: 1 fail');
  expect([0, 1].map((minute) => existsSync(join(base, 'history', `${idAt(minute)}.json`)))).toEqual([true, false]);
});

test('the links between history, reports, overviews, gates and searches lead to their pages', async () => {
  const [first, gate, search] = [idAt(0), idAt(2, 'gate'), idAt(3, 'search')];
  addFolder('runs', first, { 'report.html': 'first', 'overview.html': 'overview' });
  const opened = addFolder('runs', idAt(1), { 'report.html': 'second' });
  addFolder('gates', gate, { 'report.md': 'gate' });
  addFolder('searches', search, { 'report.html': 'search' });
  for (const entry of [entryAt(0), entryAt(2, { kind: 'gate', scenario: 'gate' })]) storeEntry(base, entry);
  const get = await open(opened);
  const [toGate, toFirst] = linksIn(await get('history'), '2026-03-04 03:0.');
  expect([await get('/'), await get('history', toGate!), await get('history', toFirst!)]).toEqual([
    'second',
    'gate',
    'first',
  ]);
  for (const start of ['/', toFirst!]) {
    const [toOverview, toSearch] = [`../${first}/overview.html`, `../../searches/${search}/report.html`];
    expect([await get(start, toOverview), await get(start, toOverview, `../${opened.id}/report.html`)]).toEqual([
      'overview',
      'second',
    ]);
    expect([await get(start, toSearch), await get(start, toSearch, `../../runs/${first}/report.html`)]).toEqual([
      'search',
      'first',
    ]);
  }
});

test('a download has its own history, in which no link and no path leads outside', async () => {
  storeEntry(base, entryAt(9));
  const secret = addFolder('.', 'secret', { 'report.html': 'secret' });
  const opened = addFolder('artifact', idAt(0), OLDER_RUN);
  const beside = addFolder('artifact', idAt(1), { 'overview.html': 'overview', 'notes.txt': 'notes' });
  symlinkSync(join(secret.path, 'report.html'), join(beside.path, 'report.html'));
  const gate = { version: 1, id: 'x', startedAt: 'never', machine: '', sides: { base: {}, head: {} }, systems: [] };
  addFolder('artifact', idAt(3, 'gate'), { 'gate.json': JSON.stringify(gate) });
  symlinkSync(secret.path, join(base, 'artifact', idAt(2)));
  const get = await open({ ...opened, isOutside: true });
  expect(await get('history')).toContain('1 run: 1 fail');
  expect(existsSync(join(base, 'history', `${opened.id}.json`))).toBe(false);
  expect(await get(`../${beside.id}/overview.html`)).toBe('overview');
  const outside = [
    `${beside.id}/report.html`,
    `${idAt(2)}/report.html`,
    `${beside.id}/notes.txt`,
    'runs/..%2fsecret/report.html',
    `${beside.id}/against-%2f..%2f..%2f..%2fsecret%2freport.html`,
  ];
  for (const path of outside) expect([path, await get(path)]).toEqual([path, '404']);
});

test('of a shared data directory it leaves out the other systems, but not a checkout that was elsewhere', async () => {
  const [own, other] = ['own', 'other'].map((name) =>
    join(addFolder('.', name, { 'system.ts': '' }).path, 'system.ts'),
  );
  for (const [minute, manifestFile] of [own, other, '/builds/7/own/system.ts'].entries())
    storeEntry(base, entryAt(minute, { manifestFile }));
  const { entries } = new ProjectHistory(root, DataDirectory.named(base, own)).read();
  expect(entries.map(({ id }) => id)).toEqual([idAt(2), idAt(0)]);
});
