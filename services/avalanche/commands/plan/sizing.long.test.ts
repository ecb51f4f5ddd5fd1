// @needs time kubectl

import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import type { Fixture } from '../../../../orchestrator/backends/kubernetes/testing/chart.ts';
import { renderChart } from '../../../../orchestrator/inputs/kubernetes/render.ts';
import { named } from '../../../../orchestrator/model/kubernetes.ts';
import { root } from '../../../../orchestrator/testing/cli.ts';
import { sizePod, sizeRun } from './sizing.ts';

test.each(Object.entries({ 150: 150, '1k': 1000, '5k': 5000, '10k': 10_000 }))(
  'the overlay %s has the pods that `plan` pays for',
  async (name, nodes) => {
    const { objects } = await renderChart({ path: join('deploy/kubernetes/overlays', name) }, root);
    const { hostNodes, cores, memoryGiB } = sizePod(nodes);
    const volumeGiBFor = (transactions: number) => {
      const load = { profile: 'steady', ratePerSecond: 100, durationMs: transactions * 10 };
      return sizeRun({ scenario: name, nodes, hostNodes, load, settleMs: 0, keepsAll: true }).volumeGiB;
    };
    const { spec, metadata } = named<Fixture>(objects, 'StatefulSet', 'avalanche');
    const { cpu, memory } = (
      spec.template.spec.containers[0] as unknown as { resources: { requests: { cpu: string; memory: string } } }
    ).resources.requests;
    expect(spec.replicas).toBe(nodes / hostNodes);
    expect(named(objects, 'ConfigMap', 'gameday')).toHaveProperty('data', {
      GAMEDAY_PROCESSES: `${spec.replicas}`,
      GAMEDAY_HOST_NODES: `${hostNodes}`,
    });
    expect([
      Number(String(cpu).replace('m', 'e-3')),
      Number.parseInt(memory, 10) / (memory.endsWith('Mi') ? 1024 : 1),
    ]).toEqual([cores, memoryGiB]);
    expect(spec.volumeClaimTemplates?.[0]?.spec.resources.requests.storage).toBe(`${volumeGiBFor(1)}Gi`);
    expect(Math.ceil((14.4e6 * Number(metadata.annotations?.['gameday/bytes-per-operation'])) / 2 ** 30)).toBe(
      volumeGiBFor(14.4e6),
    );
  },
);
