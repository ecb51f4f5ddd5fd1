import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from '@jest/globals';
import { inOwn, unshareWords } from '../../programs/namespaces/own.ts';
import { systemProgram } from '../../programs/namespaces/system_programs.ts';
import { describeWithNamespaces } from '../../testing/namespaces.ts';
import type { Experiment, LabResult } from './testing/network_lab.ts';

const LAB = join(import.meta.dirname, './testing/network_lab.ts');

type Cut = Omit<Experiment['faults'][number], 'kind'>;
const cuts = (...faults: Cut[]) => ({
  packets: 5,
  faults: faults.map((cut) => ({ kind: 'partition' as const, ...cut })),
});

const EXPERIMENTS = {
  'one node': cuts({ targets: [0] }),
  'one way out': cuts({ targets: [0], parameters: { direction: 'out' } }),
  'one way in': cuts({ targets: [0], parameters: { direction: 'in' } }),
  'two groups': cuts({ groups: [[0, 2], [1]] }),
  'a bridge': cuts({
    groups: [
      [0, 1],
      [1, 2],
    ],
  }),
  'two at once': cuts(
    { targets: [0], parameters: { direction: 'out' } },
    { targets: [1], parameters: { direction: 'out' } },
  ),
  broadcasts: { ...cuts({ targets: [0] }), isBroadcast: true },
  silence: { ...cuts({ targets: [0] }), packets: 0 },
  flushed: { ...cuts({ targets: [0] }), packets: 0, isFlushed: true },
  loss: { packets: 300, faults: [{ kind: 'packet_loss', targets: [2], parameters: { probability: 0.3 } }] },
  'total loss': { packets: 5, faults: [{ kind: 'packet_loss', targets: [2], parameters: { probability: 1 } }] },
  bandwidth: {
    packets: 300,
    faults: [{ kind: 'bandwidth', targets: [0], parameters: { bytesPerSecond: 1000, direction: 'out' } }],
  },
  reset: { packets: 5, usesTcp: true, faults: [{ kind: 'reset', targets: [1] }] },
  healed: { packets: 5, usesTcp: true, faults: [] },
} satisfies Record<string, Experiment>;

function run([command, ...words]: readonly string[], env?: NodeJS.ProcessEnv) {
  return promisify(execFile)(command!, words, { env });
}

// A fresh namespace stands in for the machine's, so a broken guard changes nothing.
describeWithNamespaces('no bridge is made', () => {
  test('in a namespace that Gameday has not made', async () => {
    const lab = run([...unshareWords(['network']), process.execPath, LAB, '{}']);
    await expect(lab).rejects.toThrow("the machine's own network is never changed");
  }, 60_000);

  test('in a namespace that has a route', async () => {
    const withRoute = ['/bin/sh', '-c', '"$0" route add default dev lo && exec "$@"', systemProgram('ip')];
    const { words, environment } = inOwn(['network'], [...withRoute, process.execPath, LAB, '{}']);
    await expect(run(words, environment)).rejects.toThrow('the network of this process is in use');
  }, 60_000);
});

describeWithNamespaces('three members in namespaces', () => {
  const ownRoutes = () => readFileSync('/proc/self/net/route', 'utf8');
  let lab: LabResult;
  let routesBefore: string;
  const outcome = (name: keyof typeof EXPERIMENTS) => lab.outcomes[name]!;
  /** The links on which nothing arrived. */
  const silentLinks = (name: keyof typeof EXPERIMENTS) =>
    outcome(name)
      .arrived.flatMap((row, from) => row.flatMap((count, to) => (count === 0 && from !== to ? [`${from}>${to}`] : [])))
      .join(' ');

  beforeAll(async () => {
    routesBefore = ownRoutes();
    const { words, environment } = inOwn(['network'], [process.execPath, LAB, JSON.stringify(EXPERIMENTS)]);
    lab = JSON.parse((await run(words, environment)).stdout);
  }, 180_000);

  test('each has a private address of its own', () => {
    expect(lab.hosts).toEqual(['10.77.0.10', '10.77.0.11', '10.77.0.12']);
    expect(lab.seenAs).toEqual(lab.hosts);
  });

  test.each([
    ['one node', '0>1 0>2 1>0 2>0', [20]],
    ['one way out', '0>1 0>2', [10]],
    ['one way in', '1>0 2>0', [10]],
    ['two groups', '0>1 1>0 1>2 2>1', [20]],
    ['a bridge', '0>2 2>0', [10]],
    ['two at once', '0>1 0>2 1>0 1>2', [10, 10]],
    ['broadcasts', '0>1 0>2 1>0 2>0', [20]],
    ['total loss', '0>2 1>2', [10]],
  ] as const)('%s: the links %s are cut, and every dropped packet is counted', (name, links, dropped) => {
    expect(silentLinks(name)).toBe(links);
    expect(outcome(name).findings).toEqual(dropped.map((count) => ({ effect: `the kernel dropped ${count} packets` })));
  });

  test('clients reach all members under every fault', () => {
    expect(new Set(Object.values(lab.outcomes).map(({ clientsReached }) => clientsReached))).toEqual(new Set([3]));
  });

  test('a cut that no packet meets has no effect', () => {
    expect(outcome('silence').findings).toEqual([{ noEffect: expect.stringContaining('it struck no packet') }]);
  });

  test('a cut whose rules something else has removed is not healed in silence', () => {
    expect(outcome('flushed').findings).toEqual([{ error: expect.stringContaining('removed too early') }]);
  });

  test('packet loss drops its share of the packets to the target, and no others', () => {
    const { arrived, findings } = outcome('loss');
    const lost = 600 - arrived[0]![2]! - arrived[1]![2]!;
    // 180 are expected, with a standard deviation of 11.
    expect(Math.abs(lost - 180)).toBeLessThan(70);
    expect(findings).toEqual([{ effect: `the kernel dropped ${lost} packets` }]);
    expect(arrived[2]).toEqual([300, 300, 0]);
  });

  test('a bandwidth limit lets some packets through on each link, and drops the rest', () => {
    const { arrived } = outcome('bandwidth');
    for (const count of arrived[0]!.slice(1)) {
      expect(count).toBeGreaterThanOrEqual(3);
      expect(count).toBeLessThan(200);
    }
    expect(arrived[1]).toEqual([300, 0, 300]);
  });

  test("a reset ends the target's connections, whoever dialled them, and leaves UDP alone", () => {
    expect(outcome('reset').tcp).toEqual(['ECONNRESET', 'echo', 'ECONNRESET']);
    expect(outcome('reset').findings).toEqual([{ effect: expect.stringContaining('reset') }]);
    expect(silentLinks('reset')).toBe('');
  });

  test('after the heals everything arrives', () => {
    expect(outcome('healed').arrived.flat()).toEqual([0, 5, 5, 5, 0, 5, 5, 5, 0]);
    expect(outcome('healed').tcp).toEqual(['echo', 'echo', 'echo']);
  });

  test("at the end no route leads to a member's address, and the machine's routes are as before", () => {
    expect(lab.left.routes).toBe(0);
    expect(lab.left.devices.filter((name) => /gameday|member/.test(name))).toEqual([]);
    expect(ownRoutes()).toBe(routesBefore);
  });
});
