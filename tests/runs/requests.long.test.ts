/** The report and the dashboard of a plain k6 script, against what the script is known to send. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { pathOf } from '../../grafana/generate.ts';
import type { PageData } from '../../orchestrator/print/page/data.ts';
import { Playground, root } from '../../orchestrator/testing/cli.ts';
import { Grafana, readDashboard } from '../dashboards/testing/grafana.ts';
import { area, linesOf } from '../dashboards/testing/stage.ts';
import { askSeries } from '../systems/testing/series.ts';

const SERVER = `
import { createServer } from 'node:http';
const STATUSES = { '/checkout?fails=1': 500, '/gone': 404 };
createServer((request, response) => response.writeHead(STATUSES[request.url] ?? 200).end())
  .listen(Number(process.env.PORT), '127.0.0.1');
`;
const SCRIPT = `
import { check, group, sleep } from 'k6';
import http from 'k6/http';
export const options = {
  iterations: 40,
  thresholds: { http_req_failed: ['rate<0.01'], http_req_duration: [{ threshold: 'p(95)<30000' }] },
};
export default function () {
  http.get(__ENV.BASE_URL + '/items/' + __ITER + '?token=hunter2');
  http.get(__ENV.BASE_URL + '/gone', { tags: { name: '<img src=x>' }, responseCallback: http.expectedStatuses(404) });
  group('shop', () => group('pay', () => {
    check(http.post(__ENV.BASE_URL + '/checkout?fails=' + (__ITER % 2)), { paid: ({ status }) => status === 200 });
  }));
  sleep(0.1);
}
`;

const playground = new Playground();
const read = (file: string) => readFileSync(join(playground.runDirectory, file), 'utf8');
let terminal: string;

beforeAll(async () => {
  const { directory } = playground;
  writeFileSync(join(directory, 'server.mjs'), SERVER);
  writeFileSync(join(directory, 'load.js'), SCRIPT);
  const init = [join(root, 'bin/gameday.mjs'), 'init', '--command', 'node server.mjs', '--script', 'load.js'];
  execFileSync(process.execPath, init, { cwd: directory, stdio: 'pipe' });
  const { code, stdout, stderr } = await playground.run('run', '--system', join(directory, 'system.ts'));
  if (code !== 1) throw new Error(`the threshold must fail the run, but it ended with ${code}:\n${stderr}`);
  terminal = stdout;
});
afterAll(() => playground.remove());

test('the terminal and the reports name the failing route, and show no query and no markup of the script', () => {
  for (const text of [terminal, read('report.md'), read('report.html')]) {
    expect(text).toMatch(/POST \/checkout in group \S+shop › pay\S+ 20 of 40 requests failed with 500/);
    expect(text).not.toMatch(/hunter2|<img src=x>/);
  }
});

test('the tables count every request and check', () => {
  const markdown = read('report.md');
  expect(markdown).toContain('| GET /items/\\# | – | 40 | 0 |');
  expect(markdown).toContain('| All HTTP requests | – | 120 | 20 (16.7 %) |');
  expect(markdown).toContain('| paid | shop › pay | 40 | 20 (50 %) |');
});

test('the dashboard has the lines and the counts of the report', async () => {
  const { startedAt, load } = playground.record();
  const to = load!.to! + 10_000;
  const view = { to, rangeMs: Math.ceil((to - startedAt) / 1000) * 1000, scrapeMs: 1000 };
  const page = await askSeries(playground, (api) => new Grafana(api).open(readDashboard(pathOf('requests')), view));
  const countsOf = (title: string) =>
    Object.fromEntries(linesOf(page, title).map((line) => [line.name, Math.round(area(line))]));
  expect(countsOf('Request rate')).toEqual({ all: 120, failed: 20 });
  expect(countsOf('Request rate by route')).toMatchObject({ 'GET /items/#': 40, 'POST /checkout ::shop::pay': 40 });
  expect(countsOf('Errors by status')).toEqual({ 'status 500 1500': 20 });
  expect(Object.values(page.charts).filter((lines) => typeof lines === 'string')).toEqual([]);

  const { charts } = JSON.parse(/id="data">(.*?)<\/script>/s.exec(read('report.html'))![1]!) as PageData;
  const drawn = charts['requests.2']!.series;
  const asked = linesOf(page, 'Request latency');
  expect(drawn.map(({ name }) => name)).toEqual(['p50', 'p95', 'threshold < 30 s ✔', 'p99']);
  expect(asked.map(({ name }) => name)).toEqual(['p50', 'p95', 'p99', 'threshold p95']);
  expect([drawn[2]!.values[0], asked[3]!.points[0]![1]]).toEqual([30, 30]);
});
