// @needs kubernetes

/** A chart that would do harm, in a real cluster. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect } from '@jest/globals';
import { testWith } from '../../../../basics/testing/needs.ts';
import { until } from '../../../../basics/until.ts';
import { Kubectl } from '../kubectl.ts';
import { ClusterPlayground, context } from '../testing/cluster.ts';

const SYSTEM = ['--system', join(import.meta.dirname, 'testing/greedy/system.ts')];
const TEST_MS = 300_000;
/** Only there do the chart's outside hosts stand for something. */
const testLocally = testWith('local-cluster', process.env.KUBECONFIG?.startsWith('/run/gameday-kubernetes/') === true);
let playground: ClusterPlayground;
beforeEach(() => {
  playground = new ClusterPlayground();
});
afterEach(() => playground.remove());

testLocally(
  'the copy takes nothing of the cluster, and reaches only what is allowed',
  async () => {
    const { kubectl } = playground;
    const spec = {
      storageClassName: 'greedy',
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      hostPath: { path: playground.directory },
    };
    await kubectl.create([{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'greedy' }, spec }]);
    await using _ = { [Symbol.asyncDispose]: async () => void (await kubectl.run(['delete', 'pv', 'greedy'])) };
    const run = playground.deploy('smoke', ...SYSTEM);
    await run.says('nodes ready', TEST_MS);

    const copy = new Kubectl('kubectl', context, playground.record().kubernetes!.namespace);
    const read = (path: string, ...words: string[]) => copy.run(['get', ...words, `--output=jsonpath=${path}`]);
    expect(await read('{.status.phase}', 'pv', 'greedy')).toBe('Available');
    expect(await read('{.spec.type}', 'service', 'api')).toBe('ClusterIP');
    expect(await read('{.items}', 'ingresses')).toBe('[]');
    expect(await copy.get('clusterrolebinding', 'greedy')).toBeUndefined();
    expect(await read('{.metadata.labels}', 'namespace', copy.namespace)).toContain('/enforce":"baseline"');

    expect((await run.ended).code).toBe(3);
    const { blocked, verdict } = playground.record();
    expect(verdict!.reasons.join()).toContain('the run blocked api from reaching intranet.example');
    expect(blocked!.map(({ host }) => host).sort()).toEqual(['10.200.0.10', 'billing.example', 'intranet.example']);
    const [log] = globSync(join(playground.runDirectory, 'logs/*api.log'));
    expect(readFileSync(log!, 'utf8').trim().split('\n').sort()).toEqual([
      '10.200.0.10 not reached',
      'billing.shop not reached',
      'intranet.example not reached',
      'legacy not reached',
      'outside.example reached',
      'outside.example:5432 not reached',
    ]);
    expect(await playground.left()).toEqual([]);
  },
  TEST_MS,
);

testLocally(
  'nothing of the chart starts where policies are not enforced',
  async () => {
    const namespace = `${playground.kubectl.namespace}-unenforced`;
    const { code, stdout, stderr } = await playground.deploy('smoke', ...SYSTEM, '--namespace', namespace).ended;
    expect(stdout + stderr).toMatch(/does not enforce NetworkPolicies.*--allow-unsealed/);
    expect(code).toBe(4);
    expect(await playground.left()).toEqual([]);
  },
  TEST_MS,
);

testLocally(
  'an admin of one namespace is told which faults are out of reach, and leaves nothing after kill -9',
  async () => {
    const flags = [...SYSTEM, '--namespace', await playground.makeNamespace()];
    await playground.kubectl.run([
      'label',
      '--overwrite',
      'namespace',
      flags.at(-1)!,
      'pod-security.kubernetes.io/enforce=baseline',
    ]);
    await playground.actAs('admin');
    const { stdout } = await playground.run('check', ...flags, '--context', context);
    expect(stdout).toMatch(/cannot inject "slow", since the namespace \S+ forbids the capability NET_ADMIN/);
    expect(stdout).toContain('you lack the permission `get nodes/proxy`');
    expect(stdout).not.toContain('cannot run smoke');

    const run = playground.deploy('smoke', ...flags);
    await run.says('the seal holds', TEST_MS);
    await until(async () => (await playground.left()).includes('PersistentVolumeClaim/data'), { everyMs: 500 });
    run.signal('SIGKILL');
    await until(async () => (await playground.left()).length === 0, { everyMs: 1000, what: 'the removal' });
  },
  TEST_MS,
);
