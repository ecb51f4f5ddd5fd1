// @needs kubernetes

/** The gate on two copies of the shop's chart. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Kubectl } from '../../orchestrator/backends/kubernetes/kubectl.ts';
import { context } from '../../orchestrator/backends/kubernetes/testing/cluster.ts';
import { Project } from '../../orchestrator/gate/testing/project.ts';

const GATE_MS = 900_000;

const project = new Project({
  'my home/system.ts': "export default { version: 1, name: 'shop', kubernetes: { path: '../chart' } };",
  'my home/scenarios/smoke.yaml':
    'version: 2\nid: smoke\ntitle: Smoke\nsystem: shop\nload: { script: ../chart/load/orders.js }\n',
});
afterAll(() => project.remove());
cpSync(join(import.meta.dirname, 'testing/shop'), join(project.repository, 'chart'), { recursive: true });
project.commit('Add the chart');

const gate = (...words: string[]) => project.gate('--context', context, ...words);

/** Returns those of the namespaces in a gate's progress that nobody has deleted. */
async function left(progress: string): Promise<string[]> {
  const names = [...progress.matchAll(/pods in the namespace (\S+)/g)].map(([, name]) => name!);
  expect(names).toHaveLength(2);
  const all = await new Kubectl('kubectl', context, '').list(['namespaces']);
  return all.flatMap(({ metadata: { name, deletionTimestamp } }) =>
    names.includes(name) && deletionTimestamp === undefined ? name : [],
  );
}

test(
  'a commit that slows one route fails with its name, and both copies are removed',
  async () => {
    const code = readFileSync(join(project.repository, 'chart/files/api.mjs'), 'utf8');
    const wait = 'await new Promise((done) => setTimeout(done, 300));';
    project.write({ 'chart/files/api.mjs': code.replace(/^ {2}const order = \//m, `${wait}\n$&`) });
    const { code: exitCode, stdout, stderr } = await gate('--base', 'main').ended;
    expect(stdout).toMatch(/FAIL.*GET \/orders\/\S+ is [\d.]+ times slower/);
    expect(stdout).toMatch(/ConfigMap\/shop-code: other data/);
    expect(stdout).toMatch(/^memory +\d+ MiB +\d+ MiB/m);
    expect(exitCode).toBe(1);
    expect(await left(stderr)).toEqual([]);
  },
  GATE_MS,
);

test(
  'Ctrl-C during the load on two values removes both copies',
  async () => {
    const started = gate('--base', 'preStopSeconds=0', '--head', 'preStopSeconds=1');
    await started.says('each trial', GATE_MS);
    started.signal('SIGINT');
    const { code, stderr } = await started.ended;
    expect(code).toBe(130);
    expect(await left(stderr)).toEqual([]);
  },
  GATE_MS,
);
