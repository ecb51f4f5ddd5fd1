/** A run when the connection or the runner fails, with a script in the place of kubectl. */

import { once } from 'node:events';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import type { RunEvent } from '../../context/events.ts';
import type { RunRecord } from '../../model/record.ts';
import { Claim } from './claim.ts';
import { Kubectl } from './kubectl.ts';
import { LinkServer } from './pods/link_server.ts';
import { untilReady } from './rollout.ts';
import { RunnerLink } from './runner_link.ts';
import { fetchResults } from './transfer.ts';

const { signal } = new AbortController();
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'gameday-link-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** `$1` is the command; `again` is true from its second call on. */
function kubectl(script: string) {
  writeFileSync(
    join(folder, 'kubectl'),
    `#!/bin/sh\nshift 2; cd ${folder}\n[ -e "$1.called" ] && again=true || again=false; touch "$1.called"\n${script}`,
    { mode: 0o755 },
  );
  return new Kubectl(join(folder, 'kubectl'), 'c', 'n');
}

function journalIn(name: string) {
  const path = join(folder, name);
  mkdirSync(join(path, 'prometheus'), { recursive: true });
  return {
    directory: { id: 'r', path },
    record: { id: 'r' } as RunRecord,
    update(change: Partial<RunRecord>) {
      this.record = { ...this.record, ...change };
    },
  };
}

test('events, record, files, ports and the request to stop all outlast a broken connection', async () => {
  const [here, there] = [journalIn('here'), journalIn('there')];
  const rules = ({ directory }: typeof here) => join(directory.path, 'prometheus/rules.yml');
  const runner = new LinkServer(there);
  const server = runner.listen(join(folder, 'link'), (cutShort) => {
    there.update({ cutShort: { ...cutShort, at: 2 } });
    runner.finish();
  });
  const answer = 'x'.repeat(1e6);
  const prometheus = createServer((_, response) => response.end(answer));
  await once(prometheus.listen(0, '127.0.0.1'), 'listening');
  const prometheusUrl = `http://127.0.0.1:${(prometheus.address() as AddressInfo).port}`;
  const script = `[ $1 = get ] && exit 1\necho $$ >pid; exec ${process.execPath} ${import.meta.dirname}/pods/link_main.ts link`;
  const events: RunEvent[] = [];
  const link = new RunnerLink(kubectl(script), here, { signal, emit: (event) => events.push(event) });
  const say = async (what: string) => {
    appendFileSync(rules(there), what);
    runner.emit({ type: 'checking', what });
    await until(() => events.some((event) => 'what' in event && event.what === what), { withinMs: 60_000 });
    expect(await (await fetch(here.record.prometheusUrl!)).text()).toHaveLength(answer.length);
  };
  try {
    there.update({ prometheusUrl });
    const following = link.follow();
    await say('é');
    process.kill(Number(readFileSync(join(folder, 'pid'), 'utf8')), 'SIGKILL');
    await say('2');
    here.update({ cutShort: { at: 1, alert: 'Lost' }, forbiddenAlerts: ['Lost'] });
    expect(await following).toBeUndefined();
    expect(readFileSync(rules(here), 'utf8')).toBe('é2');
  } finally {
    for (const each of [link, server, prometheus]) each.close();
  }
  expect(events).toMatchObject([
    { what: 'é' },
    { message: expect.stringContaining('lost the connection') },
    { what: '2' },
  ]);
  expect(here.record).toMatchObject({ cutShort: { at: 2, alert: 'Lost' }, forbiddenAlerts: ['Lost'] });
  expect(here.record.prometheusUrl).not.toBe(prometheusUrl);
  expect(existsSync(rules(here))).toBe(false);
});

test.each([
  ['', 'was deleted during the run'],
  [
    '{"metadata":{},"status":{"containerStatuses":[{"state":{"terminated":{"exitCode":137,"reason":"OOMKilled"}}}]}}',
    'ran out of memory',
  ],
])('a runner that is gone ends the run: %s', async (pod, how) => {
  const link = new RunnerLink(kubectl(`[ $1 = exec ] || echo '${pod}'`), journalIn('here'), { signal, emit: () => {} });
  await expect(link.follow()).resolves.toContain(how);
});

test("results that broke off are fetched again; links, and the runner's list of processes, stay out", async () => {
  const there = join(folder, 'there');
  const here = join(folder, 'here');
  for (const path of [join(there, 'tsdb'), here]) mkdirSync(path, { recursive: true });
  for (const name of ['run.json', 'processes.json', 'tsdb/wal']) writeFileSync(join(there, name), '{"id":"x"}');
  symlinkSync('wal', join(there, 'tsdb/link'));
  const script = `$again && exec tar -czf - -C there .\ntar -czf - -C there . | head -c 60`;
  await fetchResults(kubectl(script), here, signal);
  expect(readdirSync(here, { recursive: true })).toEqual(['tsdb', 'tsdb/wal']);
});

test('the wait for the pods outlasts an API server that is away', async () => {
  const ready =
    '{"items":[{"kind":"Pod","metadata":{},"spec":{"restartPolicy":"Always"},"status":{"conditions":[{"type":"Ready","status":"True"}]}}]}';
  const options = { jobs: [], pods: 1, isAwaited: () => true, timeoutMs: 60_000, signal, emit: () => {} };
  await expect(untilReady(kubectl(`$again && echo '${ready}'`), options)).resolves.toBeUndefined();
});

test('so does the removal, which otherwise says what is left and how to remove it', async () => {
  const claim = (script: string) => new Claim(kubectl(script), { runId: 'r', mark: 'm', objects: [], isNew: true });
  expect(await claim(`$again && echo '{"items":[]}'`).release(signal)).toBeUndefined();
  expect(await claim('exit 1').release(AbortSignal.timeout(500))).toMatch(
    /still in the namespace n .*kubectl --context c delete namespace n$/,
  );
});
