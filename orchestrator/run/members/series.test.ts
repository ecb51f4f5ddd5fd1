import { expect, test } from '@jest/globals';
import type { Member, NodeState, Probes } from '../../members/member.ts';
import { labelsOf, MemberSeries } from './series.ts';
import { scrapedMetrics } from './testing/scrape.ts';

function sampled() {
  const { metrics, scrape } = scrapedMetrics();
  const node = { label: 'api', group: 'node', state: 'running' as NodeState, member: {} as Member };
  return { node, scrape, series: MemberSeries.create([node], metrics)[0]! };
}

const usage = (life: string, cpuSeconds: number) => ({ cpuSeconds, memoryBytes: 100, probes: { life } as Probes });

test('a counter goes on over restarts, and a process that ends is no restart', async () => {
  const { series, scrape } = sampled();
  const seen: unknown[] = [];
  for (const each of [usage('a', 5), usage('a', 7), undefined, usage('b', 9), usage('b', 8), usage('b', 10)]) {
    series.noteUsage(each);
    seen.push((await scrape('member_cpu_seconds_total')).api);
  }
  expect(seen).toEqual([5, 7, 7, 16, 16, 18]);
});

test('of a shared memory limit, each member has what the others leave', async () => {
  const { metrics, scrape } = scrapedMetrics();
  const nodes = ['a', 'b'].map((label) => ({
    label,
    group: 'node',
    state: 'running' as NodeState,
    member: {} as Member,
  }));
  const [a, b] = MemberSeries.create(nodes, metrics);
  a!.noteUsage({ ...usage('a', 1), memoryBytes: 300 }, { memoryLimitBytes: 5000, sharedMemoryBytes: 1000 });
  b!.noteUsage(usage('b', 1), { memoryLimitBytes: 500, sharedMemoryBytes: 1000 });
  expect(await scrape('member_memory_limit_bytes')).toEqual({ a: 900, b: 500 });
});

test('a reading that has failed is not counted twice', async () => {
  const { series, scrape } = sampled();
  series.noteUsage({ ...usage('a', 1), receivedBytes: 10, sentBytes: 5 });
  series.noteUsage(undefined);
  series.noteUsage({ ...usage('a', 1), receivedBytes: 20, sentBytes: 5 });
  expect(await scrape('member_network_bytes_total')).toEqual({ api: 25 });
});

test('a figure is absent while it is unknown, while its member is down, and if an earlier start had it', async () => {
  const { series, scrape, node } = sampled();
  series.noteUsage(usage('a', 1), { openFds: 20 });
  series.note({ diskBytes: 0 });
  series.noteUsage(usage('a', 2), { threads: 3 });
  expect(await scrape('member_open_fds')).toEqual({});
  expect(await scrape('member_network_bytes_total')).toEqual({});
  expect(await scrape('member_disk_bytes')).toEqual({ api: 0 });
  node.state = 'stopped';
  expect(await scrape('member_memory_bytes')).toEqual({});
  node.state = 'running';
  series.noteUsage(usage('b', 1));
  expect(await scrape('member_memory_bytes')).toEqual({ api: 100 });
  expect(await scrape('member_disk_bytes')).toEqual({});
});

test('the replicas of a service share its name as their group', () => {
  const member = { container: { service: 'api', replica: 1 } } as Member;
  expect(labelsOf({ ...sampled().node, label: 'api:1', member })).toEqual({ member: 'api:1', group: 'api' });
});
