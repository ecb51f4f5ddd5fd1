/** Every fault that this machine can do, on a real cluster under a little load: in force, healed, recovered from. */

import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import type { RunContext } from '../../context/run_context.ts';
import { RunFaults } from '../../faults/run_faults.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import type { FaultRecord } from '../../model/record.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { ProcessCluster } from './cluster.ts';
import { onLoopback } from './network/loopback.ts';

const root = join(import.meta.dirname, '../../..');

const plan = (name: string, kind: FaultKind, target: string, more: Partial<FaultPlan> = {}): FaultPlan => ({
  name,
  kind,
  target,
  atMs: 0,
  healAfterMs: 3000,
  parameters: {},
  ...more,
});

/** One step after the other, each on a cluster that has recovered; the last one needs a log with some records. */
const STEPS: readonly (readonly FaultPlan[])[] = [
  [plan('cut-leader', 'partition', 'leader', { healAfterMs: 5000 })],
  [plan('deaf', 'partition', 'follower', { healAfterMs: 5000, parameters: { direction: 'in' } })],
  [
    plan('stalls', 'stall', 'all', { parameters: { probability: 0.2 } }),
    plan('slow-disk', 'slow_fsync', 'node:1', { parameters: { delayMs: 30 } }),
  ],
  [plan('full', 'disk_full', 'follower')],
  [plan('torn', 'torn_write', 'follower', { healAfterMs: 300 })],
  [plan('rotten', 'flipped_bit', 'follower', { healAfterMs: 300 })],
];

let directory: string;
/** What the next step is. */
let scenario: { faults: readonly FaultPlan[]; nodes: number; load: object };
let cluster: ProcessCluster;
const driver = onLoopback({ start: (options) => ProcessCluster.start(options) }, true);
let faults: RunFaults;
const outcomes = new Map<string, FaultRecord>();
const writes = { acknowledged: 0, failed: 0 };
const end = new AbortController();
let load: Promise<void>;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-faults-'));
  const manifest = await (await Systems.project(root)).manifest('kv');
  const registry = new ProcessRegistry({
    file: join(directory, 'processes.json'),
    runId: 'f',
    runDirectory: directory,
  });
  scenario = { faults: STEPS.flat(), nodes: 3, load: {} };
  const loaded = { manifest, scenario } as unknown as LoadedScenario;
  const tools = await obtain(['toxiproxy-server']);
  faults = new RunFaults({
    loaded,
    seed: 3,
    onChange: (outcome) => outcomes.set(outcome.name, outcome),
  });
  cluster = (await driver.start(
    {
      manifest,
      count: 3,
      registry,
      home: root,
      readyTimeoutMs: 30_000,
      signal: end.signal,
      dataDirectory: join(directory, 'nodes'),
      logDirectory: join(directory, 'logs'),
      onReady: () => {},
      onUnexpectedExit: (node) => outcomes.set(`node ${node.index} died`, { name: '', kind: 'kill', target: '' }),
      ...faults.clusterOptions(),
    },
    { tools } as unknown as RunContext,
  )) as ProcessCluster;
  load = Promise.all([write(), ...cluster.nodes.map(watch)]).then(() => {});
});

afterAll(async () => {
  end.abort();
  await load;
  await faults?.heal();
  await cluster?.stop(2000);
  await driver.close!();
  rmSync(directory, { recursive: true, force: true });
});

/** About forty writes a second, each to the next node. */
async function write(): Promise<void> {
  for (let count = 0; !end.signal.aborted; count += 1) {
    const node = cluster.nodes[count % 3]!;
    void fetch(`${node.url}/api/kv`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ key: `k${count}`, value: 'v' }),
      signal: AbortSignal.timeout(2000),
    }).then(
      ({ ok }) => {
        if (ok) writes.acknowledged += 1;
        else writes.failed += 1;
      },
      () => {
        writes.failed += 1;
      },
    );
    await delay(25);
  }
}

/** What was wrong with the nodes while a fault was in force, as they said themselves. */
const seen = new Map<string, Set<string>>();

async function watch(node: ProcessCluster['nodes'][number]): Promise<void> {
  while (!end.signal.aborted) {
    const inForce = [...outcomes.values()].filter((fault) => fault.injectedAt && !fault.healedAt);
    const facts = await activeFaults(node.url);
    if (!(await node.isReady())) facts.push(`node ${node.index} is not ready`);
    for (const { name } of inForce) seen.set(name, new Set([...(seen.get(name) ?? []), ...facts]));
    await delay(50);
  }
}

async function activeFaults(url: string): Promise<string[]> {
  const text = await fetch(`${url}/metrics`, { signal: AbortSignal.timeout(1000) }).then(
    (response) => response.text(),
    () => '',
  );
  return [...text.matchAll(/^gameday_node_fault_active\{.*kind="(\w+)".*\} 1$/gm)].map((match) => match[1]!);
}

describe('a cluster under faults', () => {
  test('each is in force for its time, healed, and recovered from', async () => {
    for (const step of STEPS) {
      scenario.faults = step;
      const pids = cluster.nodes.map(({ pid }) => pid);
      const loadStartedAt = Date.now();
      const loadEndsAt = loadStartedAt + 10_000;
      const giveUpAt = loadStartedAt + 40_000;
      faults.begin(cluster, { loadStartedAt, loadEndsAt, giveUpAt }, end.signal);
      await faults.finish();
      const broken = [...outcomes.values()].flatMap(({ error, noEffect }) => error ?? noEffect ?? []);
      expect({ broken, outcomes: step.map(({ name }) => outcomes.get(name)) }).toMatchObject({
        broken: [],
        outcomes: step.map(({ name }) => ({
          name,
          healthBefore: '3/3',
          healthAfter: '3/3',
          effect: expect.any(String),
          injectedAt: expect.any(Number),
          healedAt: expect.any(Number),
          recoveredAt: expect.any(Number),
        })),
      });
      for (const { name, kind } of step) {
        const node = outcomes.get(name)!.node!;
        const isNewProcess = cluster.nodes[node]?.pid !== pids[node];
        expect({ name, isNewProcess }).toEqual({ name, isNewProcess: kind === 'torn_write' || kind === 'flipped_bit' });
      }
    }
    const of = (name: string) => outcomes.get(name)!.node;
    for (const name of ['cut-leader', 'deaf']) expect([...seen.get(name)!]).toContain(`node ${of(name)} is not ready`);
    expect([...seen.get('slow-disk')!]).toContain('slow_fsync');
    expect([...seen.get('full')!]).toContain('disk_full');
    // The cluster lived through all of it: most writes need no retry.
    expect(writes.acknowledged).toBeGreaterThan(200);
  });

  test('the node whose log was damaged is another member now, and its old data are kept as evidence', async () => {
    const { node } = outcomes.get('rotten')!;
    const log = readFileSync(cluster.nodes[node!]!.logFile!, 'utf8');
    expect(log).toMatch(/damage|CRC|corrupt/i);
    expect(existsSync(join(directory, 'nodes', `node_${node}.replaced-1`))).toBe(true);
    const status = (await (await fetch(`${cluster.nodes[node!]!.url}/status`)).json()) as { node_id: number };
    expect(status.node_id).toBe(node! + 3);
  });
});
