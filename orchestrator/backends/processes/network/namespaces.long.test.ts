import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { inOwn, unshareWords } from '../../../programs/namespaces/own.ts';
import { systemProgram } from '../../../programs/namespaces/system_programs.ts';
import { describeWithNamespaces } from '../../../testing/namespaces.ts';
import type { Experiment, NetworkResult } from './testing/network_program.ts';

const PROGRAM = join(import.meta.dirname, 'testing/network_program.ts');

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
  'twice the same': cuts({ targets: [0] }, { targets: [0] }),
  'open connections': { ...cuts({ targets: [0] }), usesTcp: true },
  'loss behind a cut': {
    packets: 5,
    faults: [
      { kind: 'packet_loss', targets: [0], parameters: { probability: 1 } },
      { kind: 'partition', targets: [0] },
      { kind: 'packet_loss', targets: [0], parameters: { probability: 1 } },
    ],
  },
  'two losses': {
    packets: 5,
    faults: [
      { kind: 'packet_loss', targets: [0], parameters: { probability: 1 } },
      { kind: 'packet_loss', targets: [0], parameters: { probability: 0.9 } },
    ],
  },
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
  clients: cuts({ targets: [0], parameters: { clients: true } }),
  healed: { packets: 5, usesTcp: true, faults: [] },
} satisfies Record<string, Experiment>;

function run([command, ...words]: readonly string[], env?: NodeJS.ProcessEnv) {
  return promisify(execFile)(command!, words, { env });
}

/** An `nft` that fails as the real one does on a kernel that lacks what `pattern` names. */
function nftWithout(pattern: string): string {
  return `#!/bin/sh
input=
case " $* " in *' -f - '*) input=$(cat) ;; esac
if printf '%s\\n' "$* $input" | grep -Eq '${pattern}'; then
  echo 'Error: Could not process rule: Operation not supported' >&2
  exit 1
fi
printf '%s\\n' "$input" | exec '${systemProgram('nft')}' "$@"
`;
}

const directory = mkdtempSync(join(tmpdir(), 'gameday-nft-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function withNft(script: string): NodeJS.ProcessEnv {
  const bin = mkdtempSync(join(directory, 'bin-'));
  writeFileSync(join(bin, 'nft'), script, { mode: 0o755 });
  return { ...process.env, PATH: `${bin}:${process.env.PATH}` };
}

function runExperiments(experiments: Record<string, Experiment>, outer: NodeJS.ProcessEnv) {
  const { words, environment } = inOwn(['network'], [process.execPath, PROGRAM, JSON.stringify(experiments)], outer);
  return run(words, environment);
}

/** What Microsoft's configuration of 5.15 leaves out. Its later kernels have `netdev`. */
const NOT_IN_WSL2 = '(table|chain|rule) (bridge|netdev|arp) |hook (in|e)gress| (quota|queue|jhash|fib) ';

describeWithNamespaces('a kernel with less of nftables', () => {
  test("WSL2's is found able", async () => {
    const source = pathToFileURL(join(import.meta.dirname, '../../../programs/namespaces/availability.ts'));
    const ask = `import { namespaceAvailable } from '${source}'; console.log(namespaceAvailable('network'));`;
    const { stdout } = await run([process.execPath, '--eval', ask], withNft(nftWithout(NOT_IN_WSL2)));
    expect(stdout.trim()).toBe('true');
  }, 60_000);

  test('a fault whose module is missing names it', async () => {
    const running = runExperiments({ loss: EXPERIMENTS.loss }, withNft(nftWithout('numgen')));
    await expect(running).rejects.toThrow('sudo modprobe nft_numgen');
  }, 60_000);
});

// A fresh namespace stands in for the machine's, so a broken guard changes nothing.
describeWithNamespaces('no bridge is made', () => {
  test('in a namespace that Gameday has not made', async () => {
    const running = run([...unshareWords(['network']), process.execPath, PROGRAM, '{}']);
    await expect(running).rejects.toThrow("the machine's own network is never changed");
  }, 60_000);

  test('in a namespace that has a route', async () => {
    const withRoute = ['/bin/sh', '-c', '"$0" route add default dev lo && exec "$@"', systemProgram('ip')];
    const { words, environment } = inOwn(['network'], [...withRoute, process.execPath, PROGRAM, '{}']);
    await expect(run(words, environment)).rejects.toThrow('the network of this process is in use');
  }, 60_000);
});

describeWithNamespaces('three members in namespaces, with no more of nftables than WSL2 has', () => {
  // Other tests make and remove networks of Docker meanwhile.
  const ownRoutes = () => readFileSync('/proc/self/net/route', 'utf8').replace(/^br-.*\n/gm, '');
  let observed: NetworkResult;
  let routesBefore: string;
  const outcome = (name: keyof typeof EXPERIMENTS) => observed.outcomes[name]!;
  /** The links on which nothing arrived. */
  const silentLinks = (name: keyof typeof EXPERIMENTS) =>
    outcome(name)
      .arrived.flatMap((row, from) => row.flatMap((count, to) => (count === 0 && from !== to ? [`${from}>${to}`] : [])))
      .join(' ');

  beforeAll(async () => {
    routesBefore = ownRoutes();
    observed = JSON.parse((await runExperiments(EXPERIMENTS, withNft(nftWithout(NOT_IN_WSL2)))).stdout);
  }, 180_000);

  test('each has a private address of its own', () => {
    expect(observed.hosts).toEqual(['10.77.0.10', '10.77.0.11', '10.77.0.12']);
    expect(observed.seenAs).toEqual(observed.hosts);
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
    expect(outcome(name).findings).toEqual(dropped.map((count) => ({ effect: `${count} packets were dropped` })));
  });

  test('clients reach all members, unless a partition says otherwise', () => {
    const { clients, ...others } = observed.outcomes;
    expect(new Set(Object.values(others).map(({ clientsReached }) => clientsReached))).toEqual(new Set([3]));
    expect(clients!.clientsReached).toBe(2);
  });

  test('a sender is not told that its packets are dropped', () => {
    expect(Object.values(observed.outcomes).flatMap(({ sendErrors }) => sendErrors)).toEqual([]);
  });

  test('a cut silences connections that were open, and they go on after the heal', () => {
    expect(outcome('open connections').tcp).toEqual(['silent', 'silent', 'echo']);
    expect(outcome('open connections').tcpAfterHeal).toEqual(['echo', 'echo', 'echo']);
  });

  test('a fault does not count what a partition, or an earlier fault of its kind, drops anyway', () => {
    const none = { noEffect: expect.stringContaining('no other fault has cut') };
    expect(outcome('twice the same').findings).toEqual([{ effect: '20 packets were dropped' }, none]);
    expect(outcome('loss behind a cut').findings).toEqual([none, { effect: '20 packets were dropped' }, none]);
    expect(outcome('two losses').findings).toEqual([{ effect: '10 packets were dropped' }, none]);
  });

  test('a cut that no packet meets has no effect', () => {
    expect(outcome('silence').findings).toEqual([{ noEffect: expect.stringContaining('it affected no packets') }]);
  });

  test('a cut whose rules something else has removed is not healed in silence', () => {
    expect(outcome('flushed').findings).toEqual([{ error: expect.stringContaining('removed too early') }]);
  });

  test('packet loss drops its share of the packets to the target, and no others', () => {
    const { arrived, findings } = outcome('loss');
    const lost = 600 - arrived[0]![2]! - arrived[1]![2]!;
    // 180 are expected, with a standard deviation of 11.
    expect(Math.abs(lost - 180)).toBeLessThan(70);
    expect(findings).toEqual([{ effect: `${lost} packets were dropped` }]);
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
    expect(observed.left.routes).toBe(0);
    expect(observed.left.devices.filter((name) => /gameday|member/.test(name))).toEqual([]);
    expect(ownRoutes()).toBe(routesBefore);
  });
});
