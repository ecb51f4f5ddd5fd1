import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from '@jest/globals';
import { request } from 'undici';
import { PROJECT_ROOT } from '../../inputs/project.ts';
import { RUNBOOKS } from '../../model/runbook_text.ts';
import type { LiveCharts } from '../../print/live_data.ts';
import { LivePage } from './server.ts';
import type { Subject } from './subject.ts';
import { firingOf, forbiddenFiring, runningRecord, SteadyMonitoring, subjectOf } from './testing/invented.ts';
import { messagesOf, nextState } from './testing/viewer.ts';

let page: LivePage;
afterEach(() => page?.stop());

async function serve(more: Partial<Subject> = {}) {
  const from = Date.now() - 30_000;
  const monitoring = new SteadyMonitoring();
  page = new LivePage(subjectOf(runningRecord(from, { injectedAt: from + 5000, healedAt: from + 9000 }), more));
  page.monitor(monitoring);
  return { from, monitoring, url: await page.start() };
}

test('answers only its own host name, and asks Prometheus nothing until somebody looks', async () => {
  const { url, monitoring } = await serve();
  for (const path of ['', 'events', 'charts', 'ready'])
    expect((await request(url + path, { headers: { host: 'other.example' } })).statusCode).toBe(421);
  const paths = [
    'ready',
    'run.json',
    'runbooks/..%2F..%2FREADME',
    'charts',
    'charts?from=1&to=x',
    'charts?from=1&to=9e12',
  ];
  const statuses = await Promise.all(paths.map(async (path) => (await fetch(url + path)).status));
  expect(statuses).toEqual([204, 404, 404, 400, 400, 400]);
  expect(monitoring.asked).toEqual([]);
  expect((await nextState(url)).tiles).toContainEqual({ name: 'succeeded', value: '1/s', tone: 'plain' });
});

test('the page allows only its own script and server, escapes what it is given, and names a bad dashboard', async () => {
  const { url } = await serve({ title: '<img src=x>', dashboards: ['/no/such.json'] });
  const answer = await fetch(url);
  const text = await answer.text();
  expect(answer.headers.get('x-frame-options')).toBe('DENY');
  expect(text).toMatch(/content="default-src &#39;none&#39;; script-src &#39;sha256-.*; connect-src &#39;self&#39;"/);
  expect(text).toContain('<h1>&lt;img src=x&gt;</h1>');
  expect(text).toContain('The dashboard such.json could not be read');
});

test('a firing alert links to its runbook', async () => {
  const { url, from, monitoring } = await serve({ runbooks: [join(PROJECT_ROOT, RUNBOOKS)] });
  monitoring.firings.push(forbiddenFiring('StaleRead', from));
  const { runbook } = (await nextState(url)).alerts[0]!;
  expect(await (await fetch(new URL(runbook!, url))).text()).toMatch(/<h1[^>]*>StaleRead<\/h1>/);
});

test('no link leaves the home, and a runbook that cannot be read does not take the page with it', async () => {
  const outer = mkdtempSync(join(tmpdir(), 'live-'));
  const home = join(outer, 'home');
  try {
    mkdirSync(home);
    for (const name of ['outside.md', 'home/inside.md', 'home/.hidden.md', 'home/key.txt'])
      writeFileSync(join(outer, name), 'text');
    symlinkSync(join(outer, 'outside.md'), join(home, 'link.md'));
    symlinkSync(join(outer, 'gone.md'), join(home, 'Gone.md'));
    const { url } = await serve({ home, runbooks: [home] });
    expect(await (await fetch(url)).text()).toContain('The runbooks could not be read');
    const status = async (path: string) => (await fetch(`${url}docs/${encodeURIComponent(path)}`)).status;
    expect(await status('inside.md')).toBe(200);
    for (const path of ['../outside.md', join(outer, 'outside.md'), 'link.md', '.hidden.md', 'key.txt', 'key.txt\0.md'])
      expect([path, await status(path)]).toEqual([path, 404]);
  } finally {
    rmSync(outer, { recursive: true });
  }
});

test('an error in the state is shown, and does not reach the run', async () => {
  const faults = () => {
    throw new Error('a bug');
  };
  const { url } = await serve({ faults });
  expect((await nextState(url)).headline).toMatchObject({ word: 'NO DATA', details: 'a bug' });
});

test('the charts shade faults, and mark only the time in which an alert is forbidden', async () => {
  const { url, from, monitoring } = await serve();
  monitoring.firings.push(
    firingOf('Allowed', from + 6000, { expectation: { kind: 'allowed', because: '' } }),
    forbiddenFiring('Overdue', from + 6000, { forbiddenAt: from + 20_000, resolvedAt: from + 22_000 }),
  );
  const { data } = (await (await fetch(`${url}charts?from=${from}&to=${from + 70_000}`)).json()) as LiveCharts;
  expect(data.faults).toEqual([{ name: 'leader-kill', from: (from + 5000) / 1000, to: (from + 9000) / 1000 }]);
  expect(data.firing).toEqual([{ name: 'Overdue', from: (from + 20_000) / 1000, to: (from + 22_000) / 1000 }]);
  expect(data.charts.outcomes!.series.map(({ name, values }) => [name, values[0]])).toEqual([
    ['failed', 0],
    ['succeeded', 1],
  ]);
  expect(data.times.at(-1)).toBeLessThan(Date.now() / 1000);
});

test('an open page is told of the report, and the server ends once it has fetched it', async () => {
  const { url } = await serve();
  const messages = messagesOf(url);
  await messages.next();
  const stopped = page.stop(async () => 'the report', 600_000);
  for await (const message of messages) if (message.startsWith('event: report')) break;
  expect(await (await fetch(url)).text()).toBe('the report');
  await stopped;
  await expect(fetch(url)).rejects.toThrow();
});
