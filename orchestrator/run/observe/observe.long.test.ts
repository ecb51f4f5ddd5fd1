// @needs quiet-machine

/** `run --observe`, `open` and `up --observe` for a user's system, with a real Prometheus and the stand-in for Grafana. */
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { until } from '../../../basics/until.ts';
import { grafana } from '../../../tools/grafana.ts';
import { obtain } from '../../../tools/obtain.ts';
import { serveRelease } from '../../../tools/testing/release_server.ts';
import { installRelease, packRelease } from '../../programs/grafana/testing/installations.ts';
import { identify } from '../../programs/process/process_tree.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import { listeningUrl } from '../../programs/prometheus/server.ts';
import { Homes } from '../../testing/bare/home.ts';
import { type Gameday, Playground, portForUp } from '../../testing/cli.ts';

const homes = new Homes();
const playground = new Playground();
const system = homes.with('shown', `files: { ...base.files, dashboards: ['own.json'] }`);
const binary = installRelease(join(homes.directory, 'grafana'));
/** Makes the command believe that it writes to a terminal. */
const TERMINAL = { NODE_OPTIONS: '--import=data:text/javascript,process.stdout.isTTY=true', NO_COLOR: '1' };

beforeAll(() => {
  const panels = [
    { type: 'timeseries', title: 'Up', datasource: { type: 'prometheus', uid: 'team' }, targets: [{ expr: 'up' }] },
  ];
  writeFileSync(join(dirname(system), 'own.json'), JSON.stringify({ uid: 'own', title: 'Own', panels }));
});
const started: Gameday[] = [];
afterEach(async () => {
  for (const command of started.splice(0)) {
    command.signal('SIGKILL');
    await command.ended;
  }
  await playground.run('down', '--all');
});
afterAll(async () => {
  await playground.remove();
  homes.remove();
});

function start(environment: Record<string, string>, ...words: string[]): Gameday {
  for (const name of Object.keys(playground.environment)) delete playground.environment[name];
  Object.assign(playground.environment, { GAMEDAY_GRAFANA: binary, CI: '', ...environment });
  started.push(playground.start(...words));
  return started.at(-1)!;
}

/** The first link to a dashboard in what a command has printed. Its stdout comes before its stderr. */
function linkIn(text: string): URL {
  return new URL(/http:\S+\/d\/\S+/.exec(text)?.[0] ?? `no link in ${text}`);
}

/** The number of the system's nodes that Grafana's data source knows to be up. */
async function nodesSeen(link: URL, timeMs = Date.now()): Promise<number> {
  const query = `api/v1/query?query=${encodeURIComponent('up{job="bare"} == 1')}&time=${timeMs / 1000}`;
  const answer = await fetch(`${link.origin}/api/datasources/proxy/uid/gameday/${query}`);
  return ((await answer.json()) as { data?: { result: unknown[] } }).data?.result.length ?? 0;
}

/** The process that Grafana has started for a plugin. It has no mark of Gameday's. */
async function pluginOf(link: URL): Promise<number> {
  return Number((await fetch(`${link.origin}/api/health`)).headers.get('x-plugin-process'));
}

async function expectNothingLeft(plugin?: number): Promise<void> {
  expect(playground.processes()).toEqual([]);
  expect(globSync('watch/*', { cwd: playground.directory, onlyFiles: false })).toEqual([]);
  if (plugin !== undefined) await until(() => identify(plugin) === undefined);
}

test('run --observe shows the run, keeps the link alive after it, and Ctrl-C leaves the exit code as it is', async () => {
  const command = start(TERMINAL, 'run', 'calm', '--system', system, '--observe');
  await command.says('/d/gameday-overview', 120_000);
  const live = linkIn(command.said);
  const { id, startedAt } = playground.record();
  expect(Object.fromEntries(live.searchParams)).toEqual({ from: String(startedAt), to: 'now', 'var-run_id': id });
  await until(async () => (await nodesSeen(live)) === 2, { everyMs: 200 });
  expect(await (await fetch(`${live.origin}/d/own`)).json()).toMatchObject({
    dashboard: { panels: [{ datasource: { uid: 'gameday' } }] },
  });

  await command.says('Press Ctrl-C to stop.', 180_000);
  const after = linkIn(command.said);
  expect(after.origin).toBe(live.origin);
  expect(await nodesSeen(after, Number(after.searchParams.get('to')))).toBe(2);
  const plugin = await pluginOf(after);
  command.signal('SIGINT');
  const { verdict } = playground.record();
  expect((await command.ended).code).toBe({ pass: 0, fail: 1, inconclusive: 3 }[verdict!.result]);
  await expectNothingLeft(plugin);
});

test('without a terminal, run --observe ends with the run', async () => {
  const { stdout, stderr } = await start({}, 'run', 'calm', '--system', system, '--observe', '--json').ended;
  const { id } = JSON.parse(stdout).runs[0].record;
  expect(linkIn(stderr).searchParams.get('var-run_id')).toBe(id);
  expect(stderr).toContain(`in Grafana: \`npx gameday open ${id}\``);
  await expectNothingLeft();
});

describe('open', () => {
  /** A copy of a run outside the data directory, as a download is. */
  const copy = join(homes.directory, 'download');
  beforeAll(async () => {
    await start({}, 'run', 'calm', '--system', system).ended;
    cpSync(playground.runDirectory, copy, { recursive: true });
  });

  async function opened(environment: Record<string, string> = {}): Promise<Gameday> {
    const command = start(environment, 'open', copy);
    await command.says('Press Ctrl-C to stop.');
    return command;
  }

  function ask(url: string, method = 'GET', headers: Record<string, string> = {}) {
    return new Promise<{ status?: number; allowed?: string }>((resolve, reject) => {
      request(url, { method, headers, agent: false }, (answer) =>
        resolve({ status: answer.resume().statusCode, allowed: answer.headers['access-control-allow-origin'] }),
      )
        .on('error', reject)
        .end();
    });
  }

  test('its Prometheus only reads, only for this machine, and its own port answers nobody', async () => {
    const command = await opened({ GAMEDAY_GRAFANA: 'off' });
    expect(command.said).not.toMatch(/grafana/i);
    const url = /Prometheus +(http:[^/]*\/\/[^/]+)/.exec(command.said)![1]!;
    const example = /curl -s '(.*)'/.exec(command.said)![1]!;
    expect(await (await fetch(example)).text()).toContain('"job":"bare"');
    const posted = await fetch(`${url}/api/v1/query`, { method: 'POST', body: new URLSearchParams({ query: '6*7' }) });
    expect(await posted.text()).toContain('"42"');

    const writes = ['api/v1/write', 'api/v1/otlp/v1/metrics', 'api/v1/admin/tsdb/delete_series', '-/reload', '-/quit'];
    for (const path of writes) expect([path, await ask(`${url}/${path}`, 'POST')]).toEqual([path, { status: 403 }]);
    for (const path of ['debug/pprof/', 'api/v1/status/flags', 'assets/..%2fdebug/pprof/', 'metrics'])
      expect([path, await ask(`${url}/${path}`)]).toEqual([path, { status: 403 }]);
    expect(await ask(example, 'GET', { host: 'other.example' })).toEqual({ status: 421 });
    for (const origin of ['https://other.example', 'http://localhost.other.example', 'null'])
      expect(await ask(example, 'GET', { origin })).toEqual({ status: 403 });

    const log = readdirSync(join(copy, 'logs')).find((name) => name.startsWith('stored-series.judge'))!;
    const own = listeningUrl(readFileSync(join(copy, 'logs', log), 'utf8'));
    for (const path of ['', 'api/v1/query?query=up', 'debug/pprof/', 'federate', 'metrics', ...writes])
      expect([path, await ask(`${own}/${path}`, writes.includes(path) ? 'POST' : 'GET')]).toEqual([
        path,
        { status: 401 },
      ]);
    command.signal('SIGINT');
    expect((await command.ended).code).toBe(0);
    await expectNothingLeft();
  });

  test('after kill -9, down --all ends Grafana, its plugin and Prometheus', async () => {
    const command = await opened();
    const plugin = await pluginOf(linkIn(command.said));
    command.signal('SIGKILL');
    await command.ended;
    expect(playground.processes()).toHaveLength(2);
    expect((await playground.run('down', '--all')).stdout).toContain('stopped 2 processes');
    await expectNothingLeft(plugin);
  });

  test('a Grafana that does not start takes nothing else away', async () => {
    const broken = installRelease(join(homes.directory, 'broken'));
    rmSync(join(broken, '../../public'), { recursive: true });
    const command = await opened({ GAMEDAY_GRAFANA: broken });
    expect(command.said).toMatch(/continuing without Grafana: grafana did not start.*\n.*Failed to detect/);
    expect(await ask(/Report +(\S+)/.exec(command.said)![1]!)).toEqual({ status: 200 });
    command.signal('SIGINT');
    expect((await command.ended).code).toBe(0);
  });

  /** A machine that has Prometheus and no Grafana, and a mirror on loopback. */
  async function withoutGrafana(mirror: string): Promise<Record<string, string>> {
    const cache = join(homes.directory, 'cache');
    mkdirSync(cache, { recursive: true });
    return {
      GAMEDAY_PROMETHEUS: (await obtain(['prometheus'])).get('prometheus')!.path,
      GAMEDAY_GRAFANA: '',
      GAMEDAY_GRAFANA_MIRROR: mirror,
      GRAFANA_HOME: cache,
      XDG_CACHE_HOME: cache,
      PATH: '/bin',
    };
  }

  test('the report is served during the download, and Ctrl-C ends that', async () => {
    await using mirror = await serveRelease(new Map(), (_, response) => void response.writeHead(200).write('0'));
    const command = start(await withoutGrafana(mirror.url), 'open', copy);
    await until(() => mirror.requests.length > 0 && command.said.includes('set GAMEDAY_GRAFANA=off'));
    expect(await ask(/Report +(\S+)/.exec(command.said)![1]!)).toEqual({ status: 200 });
    command.signal('SIGINT');
    expect((await command.ended).code).toBe(0);
    await expectNothingLeft();
  });

  test('Grafana is downloaded, and shows the run with the dashboards of a home that is gone', async () => {
    const name = grafana.release.archives[`${process.platform}-${process.arch}`]!;
    const archive = await packRelease(homes.directory);
    const sum = Buffer.from(createHash('sha256').update(archive).digest('hex'));
    await using mirror = await serveRelease(
      new Map([
        [name, archive],
        [`${name}.sha256`, sum],
      ]),
    );
    const record = JSON.parse(readFileSync(join(copy, 'run.json'), 'utf8'));
    writeFileSync(join(copy, 'run.json'), JSON.stringify(record).replaceAll(dirname(system), '/nowhere'));
    const command = await opened(await withoutGrafana(mirror.url));
    const link = linkIn(command.said);
    expect(await nodesSeen(link, Number(link.searchParams.get('to')))).toBe(2);
    expect(await ask(`${link.origin}/d/own`)).toEqual({ status: 200 });
    command.signal('SIGTERM');
    await command.ended;
    await expectNothingLeft();
  });
});

describe('up --observe', () => {
  const missing = join(homes.directory, 'missing');
  const WITHOUT_OTHERS = { GAMEDAY_ALERTMANAGER: 'off', GAMEDAY_JAEGER: missing, GAMEDAY_OTELCOL_CONTRIB: missing };

  async function up(environment: Record<string, string>) {
    await playground.run('down', '--system', system, '--delete-data');
    const words = ['up', '--system', system, '--observe', '--port', String(portForUp())];
    const ended = await start({ ...WITHOUT_OTHERS, ...environment }, ...words).ended;
    expect(ended).toMatchObject({ code: 0, stderr: expect.stringContaining('continuing without jaeger') });
    const { observers } = JSON.parse((await playground.run('status', '--system', system, '--json')).stdout).systems[0];
    return { ...ended, observers: observers as { name: string; url: string; ready: boolean }[] };
  }

  test('starts Grafana without a collector, status repeats its link, and down ends it', async () => {
    const { stdout, observers } = await up({});
    expect(observers).toMatchObject(['prometheus', 'page', 'grafana'].map((name) => ({ name, ready: true })));
    const link = linkIn(stdout);
    expect((await fetch(link)).status).toBe(200);
    expect((await fetch(`${link.origin}/d/own`)).status).toBe(200);
    await until(async () => (await nodesSeen(link)) === 2, { everyMs: 200 });
    expect((await playground.run('status', '--system', system)).stdout).toContain(link.href);
    expect(await (await fetch(`${observers[0]!.url}/api/v1/status/config`)).text()).toContain(
      `dashboard_base: ${link.origin}/`,
    );
    const plugin = await pluginOf(link);
    await playground.run('down', '--system', system);
    await expectNothingLeft(plugin);
  });

  test("serves Gameday's own page without Grafana", async () => {
    const { stdout, observers } = await up({ GAMEDAY_GRAFANA: 'off' });
    expect(observers.map(({ name }) => name)).toEqual(['prometheus', 'page']);
    const url = /^page +(\S+)$/m.exec(stdout)![1]!;
    await until(async () => (await (await fetch(url)).text()).includes('Standing cluster bare'), { everyMs: 200 });
    await playground.run('down', '--system', system);
    expect(playground.processes()).toEqual([]);
  });

  test('its own start makes no alert fire', async () => {
    const absent = { groups: [{ name: 'absent', rules: [{ alert: 'BareAbsent', expr: 'absent(bare_leading)' }] }] };
    writeFileSync(join(dirname(system), 'rules/bare.rules.yml'), JSON.stringify(absent));
    const { observers } = await up({ GAMEDAY_GRAFANA: 'off' });
    const api = new PromApi(observers[0]!.url);
    try {
      await until(async () => (await api.query('{__name__=~"gameday:rule_group.*"}')).length > 0, { everyMs: 200 });
      expect(await api.query('count_over_time(ALERTS{alertname="BareAbsent"}[1h])')).toEqual([]);
    } finally {
      await api.close();
    }
  });
});
