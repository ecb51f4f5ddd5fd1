import { beforeEach, describe, expect, test } from '@jest/globals';
import { networkFaults } from '../../../faults/network/faults.ts';
import type { Strike } from '../../../faults/types.ts';
import type { Toxic, ToxiproxyApi } from '../../../programs/toxiproxy.ts';
import { ProxyNetwork } from './proxies.ts';
import { streamsOf } from './toxics.ts';

const BOTH_WAYS = [
  { from: 0, to: 1, host: '127.0.0.1', port: 1 },
  { from: 1, to: 0, host: '127.0.0.1', port: 2 },
];

/** Two nodes, a proxy each way. */
class Proxies implements Pick<ToxiproxyApi, 'proxies' | 'addToxic' | 'removeToxic' | 'closedBytes'> {
  readonly toxics = new Map<string, Toxic[]>([
    ['node_0-node_1', []],
    ['node_1-node_0', []],
  ]);

  async proxies() {
    const proxy = (name: string, toxics: readonly Toxic[]) => ({
      name,
      listen: '',
      upstream: '',
      enabled: true,
      toxics,
    });
    return Object.fromEntries([...this.toxics].map(([name, toxics]) => [name, proxy(name, toxics)]));
  }
  #received = 0;

  async closedBytes() {
    return () => ({ received: this.#received++, sent: 0 });
  }
  async addToxic(proxy: string, toxic: Toxic): Promise<void> {
    this.toxics.get(proxy)!.push(toxic);
  }
  async removeToxic(proxy: string, name: string): Promise<void> {
    const toxics = this.toxics.get(proxy)!;
    const at = toxics.findIndex((toxic) => toxic.name === name);
    if (at < 0) throw new Error(`404 ${name}`);
    toxics.splice(at, 1);
  }
}

const strike = {
  name: 'cut',
  nodes: [{ index: 0 }],
  parameters: { probability: 1, delayMs: 20 },
  seed: 1,
  signal: new AbortController().signal,
  struck: () => undefined,
  note: () => undefined,
} as unknown as Strike;

test('where only one side dials, bytes still go both ways, and only there', () => {
  expect(streamsOf([...BOTH_WAYS, { from: 2, to: 1 }], [{ from: 0, to: 1 }])).toEqual([
    { proxy: 'node_0-node_1', stream: 'upstream' },
    { proxy: 'node_0-node_1', stream: 'downstream' },
  ]);
});

describe('a fault of links that vanishes behind our back was not in force for as long as was promised', () => {
  let proxies: Proxies;
  const inject = (kind: 'partition' | 'stall') =>
    networkFaults(new ProxyNetwork({ api: proxies as unknown as ToxiproxyApi, dialled: BOTH_WAYS }, []), 2)[
      kind
    ].inject(strike);

  beforeEach(() => {
    proxies = new Proxies();
  });

  test('one that stayed is healed', async () => {
    const heal = await inject('partition');
    expect([...proxies.toxics.values()].flat()).toHaveLength(4);
    await heal();
    expect([...proxies.toxics.values()].flat()).toEqual([]);
  });

  test('one that is gone at one proxy is no success, and what is left of it is healed', async () => {
    const heal = await inject('partition');
    proxies.toxics.set('node_0-node_1', []);
    await expect(heal()).rejects.toThrow('the timeout fault was removed from node_0-node_1 too early');
    expect([...proxies.toxics.values()].flat()).toEqual([]);
  });

  test('a hold of a stall', async () => {
    const heal = await inject('stall');
    while ([...proxies.toxics.values()].flat().length < 4) await new Promise((resolve) => setImmediate(resolve));
    proxies.toxics.set('node_0-node_1', []);
    await expect(heal()).rejects.toThrow('the latency fault was removed from node_0-node_1');
  });
});
