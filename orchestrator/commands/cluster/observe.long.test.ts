// @needs quiet-machine alertmanager otelcol-contrib jaeger

/** `up --observe` with the real programs. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import { loadDashboards } from '../../report/dashboards.ts';
import { windowOf } from '../../report/panels.ts';
import { checkPanels } from '../../report/testing/panel_problems.ts';
import { Playground, portForUp, root } from '../../testing/cli.ts';

const text = async (url: string) => (await fetch(url)).text();
const has = (url: string, ...parts: string[]) =>
  until(() => text(url).then((answer) => parts.every((part) => answer.includes(part))), {
    what: `${parts} at ${url}`,
  });

test('an exemplar leads to the trace of a slow write, and nodes outlive the collector', async () => {
  const playground = new Playground();
  try {
    const from = Date.now();
    expect(await playground.run('up', 'kv', '--observe', '--faults', '--port', String(portForUp()))).toMatchObject({
      code: 0,
    });
    const status = async () => JSON.parse((await playground.run('status', 'kv', '--json')).stdout).systems[0];
    const { nodes, observers } = await status();
    const [prometheus, alertmanager, jaeger, collector] = observers;
    const follower = nodes.find(({ roles }: { roles: string[] }) => roles.length === 0);
    const write = async (trace: string) => {
      const headers = { 'content-type': 'application/json', traceparent: `00-${trace}-b7ad6b7169203331-01` };
      expect(
        (await fetch(`${follower.url}/api/kv`, { method: 'POST', headers, body: '{"key":"k","value":"v"}' })).ok,
      ).toBe(true);
    };
    const slow = 'ab'.repeat(16);
    await playground.run('fault', 'inject', 'slow_fsync', 'all', '--delay', '200ms');
    await write(slow);
    await has(`${prometheus.url}/api/v1/query_exemplars?query=http_request_duration_seconds_bucket`, slow);
    await has(`${prometheus.url}/api/v1/query?query=traces_span_metrics_calls_total`, 'fsync');
    await write('cd'.repeat(16));
    await has(`${jaeger.url}/api/traces/${slow}`, 'POST /api/kv', 'forward', 'append', 'fsync', 'commit', 'apply');
    await until(() => readFileSync(join(playground.directory, 'up/kv/observers/traces.jsonl'), 'utf8').includes(slow), {
      what: 'the trace in the file',
    });
    const api = new PromApi(prometheus.url);
    const dashboards = await loadDashboards([join(root, 'grafana/dashboards/traces.json')]);
    expect(await checkPanels(dashboards, api, windowOf(from, Date.now())).finally(() => api.close())).toEqual([]);

    for (const signal of ['SIGSTOP', 'SIGKILL']) {
      process.kill(collector.pid, signal);
      for (let count = 0; count < 8; count += 1) await write('ef'.repeat(16));
      expect((await status()).observers[3]).toMatchObject({ name: 'collector', ready: false });
    }
    await playground.run('fault', 'inject', 'kill', 'followers');
    await has(`${alertmanager.url}/api/v2/alerts`, 'KvNoLeader', 'pager');
    await playground.run('down', 'kv');
    expect(playground.processes()).toEqual([]);
  } finally {
    await playground.remove();
  }
});
