import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Elsewhere, SystemManifest } from '../../../api/system.ts';
import { NodeFaultState } from '../../faults/node_faults.ts';
import { processFaults } from '../../faults/process.ts';
import type { Effect } from '../../faults/types.ts';
import { connectElsewhere } from './cluster.ts';

let server: Server;
let ready: boolean;
beforeEach(async () => {
  ready = true;
  server = createServer((_, response) => response.writeHead(ready ? 200 : 503).end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterEach(() => void server.close());

function never() {
  return { signal: new AbortController().signal, abort: () => {} };
}

async function inject(
  kind: 'kill' | 'pause' | 'restart',
  hooks: Omit<Elsewhere, 'targets'>,
  { signal, abort }: { readonly signal: AbortSignal; readonly abort: () => void } = never(),
) {
  const { port } = server.address() as AddressInfo;
  const manifest = {
    name: 'x',
    ports: [{ name: 'http', first: 1 }],
    paths: { ready: '/ready' },
    elsewhere: { targets: [`http://127.0.0.1:${port}`], ...hooks },
  } as unknown as SystemManifest;
  const { nodes } = await connectElsewhere({
    manifest,
    readyTimeoutMs: 1000,
    signal,
    onReady: () => {},
    dataDirectory: '',
  } as never);
  let struck = 0;
  const faults = processFaults(new NodeFaultState(), 30_000);
  const found: Effect = {};
  const note = (finding: Effect) => Object.assign(found, finding);
  const strike = { name: 'f', nodes, parameters: {}, seed: 1, signal, struck: () => (struck += 1), note };
  abort();
  return { heal: await faults[kind].inject(strike), struck, found };
}

test('a node that answers no more was struck, and is healed by its hook', async () => {
  const kill = async () => {
    ready = false;
  };
  const start = async () => {
    ready = true;
  };
  const { heal, struck } = await inject('kill', { kill, start });
  expect(struck).toBe(1);
  await heal();
  expect(ready).toBe(true);
});

test('a hook that had to kill its node says so', async () => {
  const stop = async () => {
    ready = false;
    return 'killed';
  };
  const { found } = await inject('restart', { stop });
  expect(found).toEqual({
    effect: 'the node stopped answering',
    deviation: expect.stringMatching(/^node 0 did not exit within 30 s of SIGTERM and was killed/),
  });
});

test('hooks that do nothing are no fault, and what they may do yet is undone', async () => {
  const hooksOf = { kill: ['kill', 'start'], restart: ['stop', 'start'], pause: ['pause', 'resume'] } as const;
  const kinds = Object.keys(hooksOf) as (keyof typeof hooksOf)[];
  // All at once, since each waits for 5 s.
  const attempts = kinds.map(async (kind) => {
    const called: string[] = [];
    const hooks = Object.fromEntries(hooksOf[kind].map((name) => [name, async () => void called.push(name)]));
    await expect(inject(kind, hooks)).rejects.toThrow(
      /^node 0 \(http:\/\/127.0.0.1:\d+\) still answers 5 s after the manifest's hook reported it as (stopped|paused)$/,
    );
    expect(called).toEqual(hooksOf[kind]);
  });
  await Promise.all(attempts);
});

test('a hook that hangs is not waited for once the run is interrupted', async () => {
  const run = new AbortController();
  const interruption = { signal: run.signal, abort: () => run.abort(new Error('SIGINT')) };
  await expect(inject('pause', { pause: () => new Promise(() => {}) }, interruption)).rejects.toThrow(
    'elsewhere.pause(0) has not finished 1.5 s after the run was interrupted, and may still take effect',
  );
});
