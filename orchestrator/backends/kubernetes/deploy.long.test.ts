// @needs kubernetes

/** deploy/kubernetes as it stands, by the API server and the definitions of the operators that it has. */

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect } from '@jest/globals';
import { parseAllDocuments } from 'yaml';
import { testWith } from '../../../basics/testing/needs.ts';
import { FAULT_KINDS } from '../../model/fault_kinds.ts';
import { root } from '../../testing/cli.ts';
import { isNetworkChaos, networkChaos } from './experiment/network_chaos.ts';
import { listOf } from './kubectl.ts';
import { ClusterPlayground, context } from './testing/cluster.ts';

const folder = join(root, 'deploy/kubernetes');
const playground = new ClusterPlayground();
const { kubectl } = playground;
const known = execFileSync('kubectl', ['--context', context, 'api-versions'], { encoding: 'utf8', env: process.env });
const testWithGroup = (group: string) => testWith(group, known.includes(`${group}/`));

beforeAll(() => playground.makeNamespace());
afterAll(() => playground.remove());

const objectsIn = (text: string) =>
  parseAllDocuments(text.replaceAll(/(namespace: |namespaces: \[|pods:\s+)gameday\b/g, `$1${kubectl.namespace}`), {
    version: '1.1',
  }).map((document) => document.toJS());

/** Warnings count: they say that the pods of a StatefulSet would be refused. */
async function validate(objects: readonly object[]) {
  const words = ['create', '--filename=-', '--dry-run=server', '--validate=strict', '--warnings-as-errors'];
  expect((await kubectl.run(words, { input: listOf(objects) })).trim().split('\n')).toHaveLength(objects.length);
}

testWithGroup('monitoring.coreos.com').each(readdirSync(join(folder, 'overlays')))(
  'the overlay %s is valid and restricted',
  async (name) => {
    await validate(objectsIn(await kubectl.run(['kustomize', join(folder, 'overlays', name)])));
  },
);

const experiments = readdirSync(join(folder, 'experiments')).map((name): [string, object[]] => [
  name,
  objectsIn(readFileSync(join(folder, 'experiments', name), 'utf8')),
]);

testWithGroup('k6.io').each(experiments)('the TestRun of %s is valid', (_, [testRun]) => validate([testRun!]));
testWithGroup('chaos-mesh.org').each(experiments)('the Workflow of %s is valid', (_, [, workflow]) =>
  validate([workflow!]),
);

const KINDS = FAULT_KINDS.filter(isNetworkChaos);
testWithGroup('chaos-mesh.org').each(KINDS)('%s is a valid NetworkChaos', async (kind) => {
  const parameters = { delayMs: 40, jitterMs: 5, bytesPerSecond: 125_000, probability: 0.015 };
  const specs = networkChaos(
    { kind, parameters, links: [{ from: 0, to: 1 }] },
    kubectl.namespace,
    (node) => `kv-${node}`,
  );
  await validate(
    specs.map((spec, place) => ({
      apiVersion: 'chaos-mesh.org/v1alpha1',
      kind: 'NetworkChaos',
      metadata: { name: `fault-${place}` },
      spec,
    })),
  );
});

testWithGroup('karpenter.sh')('the pool of spot machines is valid', () =>
  validate(objectsIn(readFileSync(join(folder, 'spot/node_pool.yaml'), 'utf8'))),
);
