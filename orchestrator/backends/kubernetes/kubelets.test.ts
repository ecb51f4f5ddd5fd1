import { expect, test } from '@jest/globals';
import { GamedayError } from '../../model/error.ts';
import type { Kubectl } from './kubectl.ts';
import { followKubelets } from './kubelets.ts';

/** Follows two machines until the first page or the first warning. */
async function follow(pageOf: (path: string) => string): Promise<string[]> {
  const run = async ([, what]: readonly string[]) => (what === 'pods' ? 'a b a' : pageOf(what!));
  const said: string[] = [];
  const ended = new AbortController();
  const take = (page: string) => {
    said.push(page);
    ended.abort();
  };
  const warn = (message: string) => void said.push(message);
  await followKubelets({ namespace: 'copy', run } as unknown as Kubectl, take, warn, ended.signal);
  ended.abort();
  return said;
}

test('each machine is read once, and no other namespace leaves the command', async () => {
  const page = [
    '# TYPE container_threads gauge',
    'container_threads{namespace="copy"} 7 1000',
    'container_threads{namespace="copy-2"} 8 1000',
    'container_spec_cpu_quota{namespace="copy"} 5e+04',
  ].join('\n');
  const ofMachine = (name: string) => [
    `container_threads{namespace="copy",instance="${name}",node="${name}"} 7 6000\n`,
    `container_spec_cpu_quota{namespace="copy",instance="${name}",node="${name}"} 5e+04\n`,
  ];
  expect(await follow(() => page)).toEqual([['a', 'b'].flatMap(ofMachine).join('')]);
});

test('without the permission it warns once, and stops asking', async () => {
  const refuse = () => {
    throw new GamedayError('KUBERNETES', 'nodes "a" is forbidden', { reason: 'Forbidden' });
  };
  expect(await follow(refuse)).toEqual([expect.stringContaining('`get nodes/proxy`')]);
});
