// @needs quiet-machine

/** The live page of `up --observe`, with real nodes and a real Prometheus. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import type { LiveCharts, LiveState } from '../../orchestrator/print/live_data.ts';
import { nextState } from '../../orchestrator/report/live/testing/viewer.ts';
import { Playground, portForUp } from '../../orchestrator/testing/cli.ts';

const playground = new Playground();
Object.assign(playground.environment, { GAMEDAY_ALERTMANAGER: 'off', GAMEDAY_JAEGER: 'off' });
afterAll(() => playground.remove());

async function up(port: number): Promise<string> {
  const { code, stdout } = await playground.run('up', 'kv', '--observe', '--port', String(port));
  expect(code).toBe(0);
  return `${/^page +(\S+)$/m.exec(stdout)![1]}/`;
}

async function stateThat(url: string, holds: (state: LiveState) => boolean): Promise<LiveState> {
  let last: LiveState | undefined;
  const look = async () => {
    last = await nextState(url);
    return holds(last) ? last : undefined;
  };
  return until(look, { everyMs: 300, withinMs: 120_000, what: () => `${holds} after ${JSON.stringify(last)}` });
}

const isUp = ({ headline }: LiveState) => headline.word === 'UP';

test('a dead node turns it red, with the fault and the runbook, and the nodes of a failed start do not', async () => {
  const port = portForUp();
  await stateThat(await up(port), isUp);
  await playground.run('down', 'kv');
  // A start that fails leaves Prometheus' data, and no `cluster.json`.
  for (const name of ['cluster.json', 'nodes']) rmSync(join(playground.directory, 'up/kv', name), { recursive: true });

  const url = await up(port + 5);
  await stateThat(url, isUp);
  await playground.run('fault', 'inject', 'kill', 'node:1');
  const { headline, alerts, tiles, now } = await stateThat(url, (state) =>
    state.alerts.some(({ name, badge }) => name.startsWith('ClusterNodeDown') && badge === 'critical'),
  );
  expect(headline).toMatchObject({ tone: 'bad', what: expect.stringContaining(`:${port + 6}`) });
  expect(headline.details).toMatch(/^ClusterNodeDown \(node 1\) .* active since .*: kill node:1 \(node 1\)\.$/);
  expect(tiles.at(-1)).toMatchObject({ name: 'nodes up', value: '2 of 3' });
  expect(await (await fetch(new URL(alerts[0]!.runbook!, url))).text()).toContain('Diagnosis');
  const charts = (await (await fetch(`${url}charts?from=${now - 60_000}&to=${now}&dashboard=0`)).json()) as LiveCharts;
  expect(charts.panels.map(({ title }) => title)).toContain('Term');
  expect(charts.panels.filter(({ error }) => error !== '')).toEqual([]);
  expect(charts.data.faults).toMatchObject([{ name: 'kill' }]);

  await playground.run('fault', 'heal');
  expect((await stateThat(url, isUp)).faults).toMatchObject([{ name: 'kill', badge: 'healed' }]);
  await playground.run('down', 'kv');
  expect(playground.processes()).toEqual([]);
}, 600_000);
