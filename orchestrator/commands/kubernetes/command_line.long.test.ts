/** What is refused, or exported, without a look at a cluster. */
import { expect, test } from '@jest/globals';
import { parseAllDocuments } from 'yaml';
import { chooseOverlay } from '../../backends/kubernetes/overlay_folder.ts';
import { serviceDomain } from '../../backends/kubernetes/pods/domain.ts';
import { commandLine, root } from '../testing/command_line.ts';

test.each([
  ['run kv/smoke --namespace prod', '--namespace needs --context'],
  [
    'run kv/smoke --backend kubernetes --traces 1%',
    'the backend kubernetes cannot run kv-smoke: it does not support --traces',
  ],
  [
    'run kv/smoke --backend kubernetes --targets http://127.0.0.1:1',
    '--targets cannot be used with --backend kubernetes',
  ],
  ['run kv/smoke --backend kubernetes --namespace My_Test', 'lower-case letters, digits and dashes'],
  [
    'run kv/stall --backend kubernetes',
    /kubernetes cannot run .*: the fault .* is of the kind stall: there is no proxy between pods: use `packet_loss`/,
  ],
  ['run kv/smoke --backend kubernetes --nodes 9', 'kv can have 1 to 7'],
  ['run avalanche/smoke --backend kubernetes --nodes 10000', 'need 2000 processes: expected at most 1000'],
  ['kubernetes export kv/leader-kill --image g', 'which node is the leader is known only during a run'],
  ['kubernetes export kv/leader-pause --image g', 'Chaos Mesh has no fault like pause'],
  ['kubernetes export avalanche/CT-001 --image g', 'needs several k6 processes in sequence'],
  ['kubernetes export kv/smoke --image g --prometheus http://me:secret@127.0.0.1:1', 'leave the password out'],
])('%s', async (words, message) => {
  expect(await commandLine(words.split(' '))).toMatchObject({ code: 2, stderr: expect.stringMatching(message) });
});

test('an export says what it leaves out, and keeps the query of the address', async () => {
  const words = 'kubernetes export avalanche/CT-001 --ci --image g --prometheus HTTP://[::1]:80/p/?tenant=a';
  const { stdout, stderr } = await commandLine(words.split(' '));
  expect(stdout).toContain('http://[::1]/p/api/v1/write?tenant=a');
  expect(stderr).toMatch(/left out the criteria, the alert rules.*left out the history.*as `pod-failure`/s);
});

test('each injection of a repeated fault has its time and its pod in the Workflow', async () => {
  const { stdout } = await commandLine(
    'kubernetes export avalanche/CT-001 --ci --image g --namespace n --seed 1'.split(' '),
  );
  const { templates }: { templates: { templateType: string; deadline: string }[] } =
    parseAllDocuments(stdout)[1]!.toJS().spec;
  const of = (type: string) => templates.filter(({ templateType }) => templateType === type);
  expect(of('Suspend').map(({ deadline }) => deadline)).toEqual(['10000ms', '22000ms', '34000ms']);
  const failure = {
    deadline: '4000ms',
    podChaos: { action: 'pod-failure', selector: { pods: { n: [expect.stringMatching(/^avalanche-\d$/)] } } },
  };
  expect(of('PodChaos')).toMatchObject([failure, failure, failure]);
});

test.each([
  ['avalanche', 100, 'systems/avalanche'],
  ['avalanche', 150, 'overlays/150'],
  ['avalanche', 4000, 'overlays/1k'],
  ['avalanche', 10_000, 'overlays/10k'],
  ['kv', 1000, 'systems/kv'],
])('%s with %i nodes deploys %s', (name, nodes, folder) => {
  const loaded = {
    home: root,
    scenario: { nodes },
    manifest: { name, hosting: name === 'avalanche' ? {} : undefined },
  };
  expect(chooseOverlay(loaded as never, undefined, root)).toBe(`${root}/deploy/kubernetes/${folder}`);
});

test('a pod finds the domain of its services, or says that there is no DNS', () => {
  expect(serviceDomain('search a.svc.corp.example svc.corp.example\nnameserver 10.0.0.1\n')).toBe('a.svc.corp.example');
  expect(() => serviceDomain('search example.org\n')).toThrow('the cluster has no DNS');
});
