import { expect, test } from '@jest/globals';
import { ControlGroup } from './control_group.ts';

const DEVICES = '    lo: 5 1 0 0 0 0 0 0 5 1 0 0 0 0 0 0\n  eth0:  700 9 0 0 0 0 0 0  800 9 0 0 0 0 0 0\n';
const V1 = {
  '/proc/7/cgroup': '8:pids:/docker/c0ffee\n4:memory:/docker/c0ffee\n2:cpu,cpuacct:/docker/c0ffee\n0::/docker/c0ffee\n',
  '/sys/fs/cgroup/cpu,cpuacct/docker/c0ffee/cpu.stat': 'nr_periods 0\n',
  '/sys/fs/cgroup/cpu,cpuacct/docker/c0ffee/cpuacct.usage': '3000\n',
  '/sys/fs/cgroup/memory/docker/c0ffee/memory.stat': 'rss 1\ntotal_rss_huge 2\ntotal_rss 100\n',
  '/sys/fs/cgroup/pids/docker/c0ffee/pids.current': '11\n',
  '/sys/fs/cgroup/pids/docker/c0ffee/pids.max': 'max\n',
  '/sys/fs/cgroup/pids/docker/c0ffee/cgroup.procs': '7\n9\n',
};
const V2 = {
  '/proc/7/cgroup': '0::/system.slice/docker-c0ffee.scope/init.scope\n',
  '/sys/fs/cgroup/system.slice/docker-c0ffee.scope/cpu.stat': 'usage_usec 3\nuser_usec 2\n',
  '/sys/fs/cgroup/system.slice/docker-c0ffee.scope/memory.stat': 'anon 100\nfile 5\nanon_thp 0\n',
  '/sys/fs/cgroup/system.slice/docker-c0ffee.scope/pids.current': '11\n',
  '/sys/fs/cgroup/system.slice/docker-c0ffee.scope/init.scope/cgroup.procs': '7\n9\n',
};

function groupIn(files: Readonly<Record<string, string>>, id = 'c0ffee'): ControlGroup {
  return new ControlGroup(id, 7, (file) => ({ '/proc/7/net/dev': DEVICES, ...files })[file] ?? '');
}

test.each([
  ['v1', V1],
  ['v2', V2],
])('reads a container with cgroup %s', (_, files) => {
  expect(groupIn(files).stats(true)).toEqual({
    cpu_stats: { cpu_usage: { total_usage: 3000 } },
    memory_stats: { stats: { anon: 100 } },
    pids_stats: { current: 11 },
    networks: { eth0: { rx_bytes: 700, tx_bytes: 800 } },
  });
  expect(groupIn(files).stats(false)!.networks).toBeUndefined();
  expect(groupIn(files).processes()).toEqual([7, 9]);
});

test('takes no other process for the container, and guesses nothing without the files', () => {
  expect([groupIn(V2).exists, groupIn(V2, 'decaf').exists]).toEqual([true, false]);
  expect(groupIn({ '/proc/7/cgroup': V2['/proc/7/cgroup'] }).stats(true)).toBeUndefined();
});
