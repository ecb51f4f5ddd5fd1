import { spawnSync } from 'node:child_process';
import { describe, expect, test } from '@jest/globals';
import { lossIn, netemAvailable, netemScript } from './netem.ts';

const LINUX_ROOT = { platform: 'linux', root: true };
const works = () => undefined;

describe('packet loss', () => {
  test('is available where netem was tried and worked', () => {
    const tried: string[] = [];
    expect(
      netemAvailable((command, words) => {
        tried.push([command, ...words].join(' '));
        return undefined;
      }, LINUX_ROOT),
    ).toBe(true);
    // In a namespace of its own: trying must not touch this machine's loopback.
    expect(tried.at(-1)).toBe('unshare --net tc qdisc add dev lo root netem loss 1%');
  });

  test.each([
    ['another system', works, { platform: 'darwin', root: true }, 'packet loss needs Linux, and this is darwin'],
    ['not root', works, { platform: 'linux', root: false }, 'needs root'],
    ['no tc', (command: string) => (command === 'tc' ? 'not found' : undefined), LINUX_ROOT, 'needs tc'],
    [
      'a kernel without it',
      (command: string) => (command === 'unshare' ? 'Error: Specified qdisc kind is unknown.' : undefined),
      LINUX_ROOT,
      'needs a kernel with sch_netem: Error: Specified qdisc kind is unknown.',
    ],
  ])('is not available with %s, and says why', (_, probe, machine, expected) => {
    expect(netemAvailable(probe, machine)).toContain(expected);
  });

  test('concerns the ports of the targets only, and is taken away when the shell ends, however it is ended', () => {
    const script = netemScript([9081, 9082], 0.005);
    expect(script).toContain('netem loss 0.5%');
    expect(script.match(/match ip dport \d+/g)).toEqual(['match ip dport 9081', 'match ip dport 9082']);
    expect(script.split('\n').slice(0, 2)).toEqual(['trap "tc qdisc del dev lo root" EXIT', 'trap "exit 0" TERM INT']);
  });

  test("leaves a queue alone that is somebody else's", () => {
    const refusing = 'tc() { echo "$1 $2"; return 2; }';
    const { stdout } = spawnSync('sh', ['-c', `${refusing}\n${netemScript([9081], 0.5)}`], { encoding: 'utf8' });
    expect(stdout).toBe('qdisc add\n');
  });
});

test('the loss has had its effect when netem has dropped packets, whatever other queues did', () => {
  const statistics = (dropped: number) =>
    [
      'qdisc prio 1: root refcnt 2 bands 2 priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0',
      ' Sent 9000 bytes 90 pkt (dropped 7, overlimits 0 requeues 0)',
      'qdisc netem 20: parent 1:2 limit 1000 loss 5%',
      ` Sent 800 bytes 8 pkt (dropped ${dropped}, overlimits 0 requeues 0)`,
    ].join('\n');
  expect(lossIn(statistics(3))).toEqual({ effect: 'the kernel dropped 3 packets' });
  expect(lossIn(statistics(0))).toEqual({ noEffect: expect.stringContaining('no packet was dropped') });
});
