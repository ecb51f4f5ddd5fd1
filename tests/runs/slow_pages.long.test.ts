// @needs quiet-machine

/** Whole runs of processes without a `prometheus.yml`, in which a metrics page is slow. */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test } from '@jest/globals';
import { testOnLinux } from '../../basics/testing/needs.ts';
import { until } from '../../basics/until.ts';
import { PromApi } from '../../orchestrator/programs/prometheus/api.ts';
import { Homes } from '../../orchestrator/testing/bare/home.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';

/** The fifteenth page of node 1 takes 6 s. */
const NODE = `
const [port, index] = process.argv.slice(1).map(Number);
let pages = 0;
require('http').createServer(({ url }, answer) => {
  const isSlow = url === '/metrics' && index === 1 && ++pages === 15;
  setTimeout(() => answer.end('waiting 0\\n'), isSlow ? 6000 : 0);
}).listen(port, '127.0.0.1');`;
const MANIFEST = `export default {
  version: 1, name: 'slow', nodes: 3, ports: [{ name: 'http', first: 8000 }],
  start: ({ ports, index }) => [process.execPath, '--eval', ${JSON.stringify(NODE)}, String(ports.http), String(index)],
  paths: { ready: '/' }, metrics: { path: '/metrics' }, environment: { BARE_PATH: '/' }, files: { rules: ['rules.yml'] },
};`;
const RULES = `groups:
  - name: slow
    rules:
      - { alert: QuickWaits, expr: 'waiting{node="0"} > 0', for: 2s }
      - { alert: SlowWaits, expr: 'waiting{node="1"} > 0', for: 2s }
      - { alert: SlowLasts, expr: 'waiting{node="1"} > 0', for: 5m }
      - { alert: PausedDown, expr: 'up{node="2"} == 0', for: 2s }
`;
const SCENARIO = `version: 2
id: slow
title: Slow
system: slow
load: { script: steady.ts, rate: 10/s, duration: 24s }
settle: 5s
faults: [{ name: sleeps, at: 10s, pause: 'node:2', heal_after: 6s }]
criteria:
  - { alert: QuickWaits, expect: silent }
  - { alert: SlowWaits, expect: silent }
  - { alert: SlowLasts, expect: silent, during: sleeps, stretch: auto }
  - { alert: PausedDown, expect: firing, during: sleeps }
  - { alert: others, not_judged: this is about scrapes }
`;

const homes = new Homes();
const file = homes.file('slow', MANIFEST);
const scenario = join(dirname(file), 'scenarios/slow.yaml');
writeFileSync(scenario, SCENARIO);
writeFileSync(join(dirname(file), 'rules.yml'), RULES);

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());
afterAll(() => homes.remove());

test('a slow page is a gap for the alerts on it, and a paused node is down', async () => {
  const { stderr } = await playground.run('run', '--system', file, scenario);
  const { verdict, missedScrapes } = playground.record();
  expect({ stderr, criteria: verdict?.criteria }).toMatchObject({
    criteria: [
      { alert: 'QuickWaits', result: 'pass' },
      { alert: 'SlowWaits', result: 'inconclusive', reason: expect.stringMatching(/^no scrape of 127.0.0.1:/) },
      { alert: 'SlowLasts', result: 'inconclusive', reason: expect.stringContaining('its metrics page was slow') },
      { alert: 'PausedDown', result: 'pass' },
    ],
  });
  expect(missedScrapes).toHaveLength(1);
}, 180_000);

testOnLinux(
  'the nodes are scraped while Gameday is dead',
  async () => {
    const run = playground.start('run', '--system', file, scenario);
    await run.says('running for');
    await until(() => playground.record().load !== null);
    await until(() => existsSync(join(playground.runDirectory, 'resume.json')));
    run.signal('SIGKILL');
    await run.ended;
    const api = new PromApi(playground.record().prometheusUrl!);
    await until(async () => (await api.query('max_over_time(up{job="gameday"}[3s]) == 0')).length > 0);
    const down = await api.query('min_over_time(up{node!=""}[3s]) == 0').finally(() => api.close());
    const resumed = playground.start('resume', playground.runDirectory);
    await resumed.says('running for');
    await resumed.ended;
    expect(down).toEqual([]);
    expect(playground.record().missedScrapes).toHaveLength(1);
  },
  180_000,
);
