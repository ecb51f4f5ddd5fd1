// @needs quiet-machine

import { expect, test } from '@jest/globals';
import { buildGoModule } from '../../benchmarks/build.ts';
import { createRegistry, startCluster } from '../../benchmarks/cluster.ts';
import { cometManifest } from '../../benchmarks/cometbft/manifest.ts';
import { cometbft } from '../../benchmarks/cometbft.ts';
import { testContext } from '../../benchmarks/testing/context.ts';
import { Account } from '../../services/avalanche/client/account.ts';

const WITH_BUILD_MS = 900_000;

test(
  'CometBFT does the work of QR-Avalanche: it refuses a wrong signature, and rejects a double spend',
  async () => {
    using context = testContext({});
    const manifest = cometManifest((await buildGoModule('cometbft'))!, {});
    await using running = await startCluster(context, { registry: createRegistry(context), manifest, count: 2 });
    const submit = async (process: number, body: object) => {
      const answer = await fetch(`${running.urls[process]}/transactions`, {
        method: 'POST',
        body: JSON.stringify(body),
      });
      return answer.text();
    };
    const account = new Account();
    const first = await account.transaction([0, 1], Uint8Array.of(1));
    const rival = await account.transaction([1], Uint8Array.of(2));
    expect(await submit(0, { ...first, payload: rival.payload })).toContain('the signature is wrong');
    expect(await submit(0, first)).toBe('{"status":"final"}');
    expect(await submit(1, rival)).toBe('{"status":"rejected"}');
  },
  WITH_BUILD_MS,
);

test(
  'one short pair gives a figure of each side, and leaves nothing running',
  async () => {
    using context = testContext({ only: ['confirmed_p95_seconds'], pairs: 1, seconds: 1 });
    const { metrics } = await cometbft.run(context);
    expect(metrics).toMatchObject([{ name: 'confirmed_p95_seconds', peer: 'CometBFT, ML-DSA-65' }]);
    // A signature alone takes longer.
    expect(Math.min(metrics[0]!.value, metrics[0]!.peer_value!)).toBeGreaterThan(0.0001);
    expect(context.running()).toEqual([]);
  },
  WITH_BUILD_MS,
);
