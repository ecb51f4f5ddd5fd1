// @needs quiet-machine alertmanager amtool

/** `alerts/alertmanager.yml` and configurations of users, in a real Alertmanager. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { obtain } from '../../../tools/obtain.ts';
import type { Notification } from '../../model/paging.ts';
import { ProcessRegistry } from '../process/registry.ts';
import { Rehearsal } from './rehearsal.ts';
import { readRoutes } from './routes.ts';

const OURS = join(import.meta.dirname, '../../../alerts/alertmanager.yml');
let tools: Awaited<ReturnType<typeof obtain>>;
let directory: string;
let rehearsal: Rehearsal | undefined;

beforeAll(async () => {
  tools = await obtain(['alertmanager', 'amtool']);
}, 900_000);
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-paging-'));
  mkdirSync(join(directory, 'logs'));
});
afterEach(async () => {
  await rehearsal?.stop(1000);
  rehearsal = undefined;
  rmSync(directory, { recursive: true });
});

function written(text: string): string {
  const file = join(directory, 'own.yml');
  writeFileSync(file, text);
  return file;
}

async function start(file: string) {
  const told: Notification[] = [];
  const registry = new ProcessRegistry({ file: join(directory, 'p.json'), runId: 'r', runDirectory: directory });
  rehearsal = new Rehearsal({
    binary: tools.get('alertmanager')!.path,
    routes: readRoutes(file),
    registry,
    signal: new AbortController().signal,
    onNotification: (each) => told.push(each),
  });
  const url = await rehearsal.start();
  /** Resolves when the last of them was notified. */
  const fire = async (...alerts: Record<string, string>[]) => {
    const body = JSON.stringify(alerts.map((labels) => ({ labels })));
    await fetch(`${url}/api/v2/alerts`, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
    await until(() => told.some(({ alert }) => alert === alerts.at(-1)!.alertname));
  };
  return { fire, pid: registry.processes[0]!.pid };
}

test.each([
  ['severity=critical route=page', 'pager'],
  ['severity=warning route=page', 'pager'],
  ['severity=critical route=ci', 'ci'],
  ['severity=critical route=ticket', 'ticket'],
  ['severity=critical', 'pager'],
  ['severity=warning', 'ticket'],
  ['alertname=Unlabelled', 'ticket'],
])('amtool routes %s to %s', (labels, receiver) => {
  const words = ['config', 'routes', 'test', `--config.file=${OURS}`, ...labels.split(' ')];
  expect(execFileSync(tools.get('amtool')!.path, words, { encoding: 'utf8' }).trim()).toBe(receiver);
});

test('a system that is down holds back its own latency warnings, and nothing else', async () => {
  const { fire } = await start(OURS);
  const warning = { severity: 'warning', system: 'kv', run_id: 'one' };
  await fire({ ...warning, alertname: 'KvNoLeader', severity: 'critical' });
  await fire(
    { ...warning, alertname: 'KvFsyncSlow' },
    { ...warning, alertname: 'WriteLatencyHigh', system: 'gameday' },
    { ...warning, alertname: 'ReadLatencyHigh', system: 'gameday', run_id: 'other' },
    { ...warning, alertname: 'GraphSyncSlow', system: 'graph' },
    { ...warning, alertname: 'RecoveryTooSlow', system: 'gameday', severity: 'critical' },
    { ...warning, alertname: 'KvDiverged', severity: 'critical' },
  );
  const { notifications, routed, problem } = await rehearsal!.finish();
  expect(notifications.map(({ alert, receiver }) => `${alert} ${receiver}`).sort()).toEqual([
    'GraphSyncSlow ticket',
    'KvDiverged pager',
    'KvNoLeader pager',
    'ReadLatencyHigh ticket',
    'RecoveryTooSlow pager',
  ]);
  const held = { heldBackBy: ['KvNoLeader'] };
  expect(routed).toMatchObject({ KvFsyncSlow: held, WriteLatencyHigh: held });
  expect(problem).toBeUndefined();
});

test("a user's routes hold, without their addresses, secrets and waiting times", async () => {
  const { fire } = await start(
    written(`
global: { slack_api_url: 'http://127.0.0.1:1/secret' }
templates: [/etc/none/*.tmpl]
route:
  receiver: "null"
  routes:
    - { match: { release: 1.10 }, receiver: team.a, group_wait: 1h, continue: yes }
    - { match: { release: 1.10 }, receiver: team.a }
    - { matchers: [alertname=Muted], receiver: team.a, mute_time_intervals: [always] }
inhibit_rules: [{ source_matchers: [alertname=Routed], target_matchers: [alertname=Dropped] }]
time_intervals: [{ name: always, time_intervals: [{ weekdays: ['sunday:saturday'] }] }]
receivers:
  - name: "null"
  - { name: team.a, webhook_configs: [{ url: 'http://127.0.0.1:1/secret' }] }
`),
  );
  await fire({ alertname: 'Dropped' }, { alertname: 'Muted' }, { alertname: 'Routed', release: '1.10' });
  expect(await rehearsal!.finish()).toMatchObject({
    notifications: [{ alert: 'Routed', receiver: 'team.a' }],
    routed: { Dropped: { receivers: ['null'], heldBackBy: [] }, Muted: { heldBackBy: ['always'] } },
  });
  expect(readFileSync(join(directory, 'alertmanager/alertmanager.yml'), 'utf8')).not.toContain('secret');
});

/** What became of each alert, by its name and zone. */
async function fates() {
  const { alerts = [], problem } = await rehearsal!.finish();
  expect(problem).toBeUndefined();
  const names = new Map(
    alerts.map(({ fingerprint, labels }) => [fingerprint, labels.alertname! + (labels.zone ?? '')]),
  );
  const named = alerts.map(({ fingerprint, notified, inhibitedBy, mutedBy }) => {
    const sources = inhibitedBy.map((source) => names.get(source)).sort();
    return [names.get(fingerprint), [...notified, ...sources, ...mutedBy].join(' ')];
  });
  return Object.fromEntries(named);
}

test('each set of labels has its own fate, with all alerts that inhibit it, however the rules are written', async () => {
  const { fire } = await start(
    written(`
route:
  receiver: pager
  routes:
    - { matchers: [zone=2], receiver: blackhole }
    - { matchers: [alertname=Idle], active_time_intervals: [past] }
inhibit_rules:
  - { source_matchers: ['{alertname="Down", zone != 1}'], target_matchers: ['alertname =~ "Slo\\\\w"'] }
  - { source_match: { alertname: Down }, target_match_re: { alertname: 'Slo\\w' }, equal: [zone] }
  - { source_matchers: [zone=1], target_matchers: [zone=2, alertname=Full] }
time_intervals: [{ name: past, time_intervals: [{ years: ['2001'] }] }]
receivers:
  - { name: blackhole, webhook_configs: [] }
  - { name: pager, webhook_configs: [{ url: 'http://127.0.0.1:1/' }] }
`),
  );
  await fire({ alertname: 'Down', zone: '2' }, { alertname: 'Idle' }, { alertname: 'Down', zone: '1' });
  await fire({ alertname: 'Slow', zone: '1' }, { alertname: 'Slow', zone: '3' }, { alertname: 'Next' });
  await fire({ alertname: 'Full', zone: '1' });
  await fire({ alertname: 'Full', zone: '2' }, { alertname: 'Last' });
  expect(await fates()).toEqual({
    Down1: 'pager',
    Down2: '',
    Idle: 'past',
    Slow1: 'Down1 Down2',
    Slow3: 'Down2',
    Next: 'pager',
    Full1: 'pager',
    Full2: 'Full1',
    Last: 'pager',
  });
});

test.each([
  ['1h', 'Down'],
  ['0s', 'pager Down'],
])('with `group_wait: %s`, an alert that is inhibited after it was sent has the fate "%s"', async (wait, fate) => {
  const { fire } = await start(
    written(`
route: { receiver: pager, group_wait: ${wait} }
inhibit_rules: [{ source_matchers: [alertname=Down], target_matchers: [alertname=Slow] }]
receivers: [{ name: pager, webhook_configs: [{ url: 'http://127.0.0.1:1/' }] }]
`),
  );
  await fire({ alertname: 'Slow' });
  await fire({ alertname: 'Down' });
  expect(await fates()).toEqual({ Slow: fate, Down: 'pager' });
});

test.each([
  ['', /own.yml: expected an Alertmanager configuration/],
  ['route: {a: [secret}', /own.yml: .* at line 1, column \d+$/],
  ['route: { receiver: pagr }\nreceivers: [{ name: pager }]', /own.yml: .*undefined receiver "pagr"/],
  ['route: { receiver: a, rutes: [] }\nreceivers: [{ name: a }]', /own.yml: .*field rutes not found/],
  ['route: { receiver: a }\nreceivers: [{ name: a, slack_config: [{}] }]', /field slack_config not found/],
  ['route: { receiver: a }\nreceivers: [{ name: a, slack_configs: {} }]', /must be a list/],
])('%j is refused', async (text, message) => {
  await expect(start(written(text))).rejects.toThrow(message);
});

test.each(['SIGKILL', 'SIGSTOP'])('an Alertmanager that got %s is noticed', async (signal) => {
  process.kill((await start(OURS)).pid, signal);
  expect((await rehearsal!.finish()).problem).toContain('Alertmanager stopped');
});
