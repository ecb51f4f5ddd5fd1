/** A run when the connection or the runner fails, with a script in the place of kubectl. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Claim } from './claim.ts';
import { Kubectl } from './kubectl.ts';
import { untilReady } from './rollout.ts';
import { fetchResults, followRunner } from './runner_link.ts';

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

const line = (number: number, more: object) => `echo '${JSON.stringify({ number, ...more })}'`;
const said = (number: number) => line(number, { event: { type: 'checking', what: String(number) } });

test('after a broken connection every event is shown once', async () => {
  const events: object[] = [];
  const script = `[ $1 = get ] && exit 1\n${said(1)}; echo not ours\n$again || { printf '{"number":2,"ev'; exit 1; }\n${said(2)}; ${line(3, { isDone: true })}; exec sleep 60`;
  await followRunner(kubectl(script), (event) => events.push(event), signal);
  expect(events).toMatchObject([
    { what: '1' },
    { message: expect.stringContaining('lost the connection') },
    { what: '2' },
  ]);
});

test.each([
  ['', 'was deleted during the run'],
  [
    '{"metadata":{},"status":{"containerStatuses":[{"state":{"terminated":{"exitCode":137,"reason":"OOMKilled"}}}]}}',
    'ran out of memory',
  ],
])('a runner that is gone ends the run: %s', async (pod, how) => {
  await expect(followRunner(kubectl(`[ $1 = logs ] || echo '${pod}'`), () => {}, signal)).resolves.toContain(how);
});

test("results that broke off are fetched again; links, and the runner's list of processes, stay out", async () => {
  const there = join(folder, 'there');
  const here = join(folder, 'here');
  for (const path of [join(there, 'tsdb'), here]) mkdirSync(path, { recursive: true });
  for (const name of ['run.json', 'processes.json', 'tsdb/wal']) writeFileSync(join(there, name), '{"id":"x"}');
  symlinkSync('wal', join(there, 'tsdb/link'));
  const script = `[ $4 = cat ] && exec cat there/run.json\n$again && exec tar -czf - -C there .\ntar -czf - -C there . | head -c 60`;
  expect(await fetchResults(kubectl(script), here, signal)).toEqual({ id: 'x' });
  expect(readdirSync(here, { recursive: true })).toEqual(['tsdb', 'tsdb/wal']);
});

test('the wait for the pods outlasts an API server that is away', async () => {
  const ready = '{"items":[{"status":{"conditions":[{"type":"Ready","status":"True"}]}}]}';
  const options = { mark: 'm', pods: 1, timeoutMs: 60_000, signal, emit: () => {} };
  await expect(untilReady(kubectl(`$again && echo '${ready}'`), options)).resolves.toBeUndefined();
});

test('so does the removal, which otherwise says what is left and how to remove it', async () => {
  const claim = (script: string) =>
    new Claim(kubectl(script), { runId: 'r', mark: 'm', objects: [], withChaosMesh: false, isNew: true });
  expect(await claim(`$again && echo '{"items":[]}'`).release(signal)).toBeUndefined();
  expect(await claim('exit 1').release(AbortSignal.timeout(500))).toMatch(
    /still in the namespace n .*kubectl --context c delete namespace n$/,
  );
});
