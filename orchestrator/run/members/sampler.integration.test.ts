import { statfsSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { describeOnLinux } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { inData, ShortClusters } from '../../backends/processes/testing/short_cluster.ts';
import type { Cluster } from '../../members/types.ts';
import { MemberSampler } from './sampler.ts';
import { scrapedMetrics } from './testing/scrape.ts';

const TMPFS = 0x01021994;

/** A request for `/PORT` makes it take 700 files, 2 threads, 32 MB of memory, 1 MB of disk, and 3 connections to that port. */
const PROGRAM = `
const fs = require("fs");
require("http").createServer((request, answer) => {
  answer.setHeader("connection", "close");
  if (request.url === "/") return answer.end();
  for (let n = 0; n < 700; n++) fs.openSync("/dev/null");
  for (let n = 0; n < 2; n++) new (require("worker_threads").Worker)("setInterval(() => {}, 1e6)", { eval: true });
  for (let n = 0; n < 3; n++) require("net").connect(request.url.slice(1), "127.0.0.1").on("error", () => {});
  globalThis.kept = Buffer.alloc(32e6, 1);
  fs.writeFileSync("data", require("crypto").randomBytes(1e6));
  answer.end();
}).listen(process.argv[1], "127.0.0.1").headersTimeout = 0;`;

describeOnLinux('the sampler of processes', () => {
  const clusters = new ShortClusters();
  const { metrics, scrape } = scrapedMetrics();
  const runDirectory = temporaryFolder();
  let cluster: Cluster;
  let sampler: MemberSampler;

  async function sample(name: string): Promise<Record<string, number>> {
    await sampler.sampleUsage();
    await sampler.sampleConnections();
    return scrape(name);
  }
  const ofFirst = async (name: string) => (await sample(`member_${name}`))['node 0']!;

  beforeAll(async () => {
    // The shell stays, so that a member has two processes.
    const script = (port?: number) => `ulimit -n 1000; '${process.execPath}' --eval '${PROGRAM}' ${port}; true`;
    cluster = await clusters.start({ start: (place) => inData(place, script(place.ports.http)) }, { count: 2 });
    sampler = new MemberSampler(cluster, metrics, runDirectory);
    await sampler.startLinks(cluster, new AbortController().signal);
  });
  afterAll(() => clusters.remove());

  test('sees what a member takes, although it exports nothing', async () => {
    const [first, second] = cluster.nodes;
    const [fds, threads, memory] = [await ofFirst('open_fds'), await ofFirst('threads'), await ofFirst('memory_bytes')];
    await (await fetch(`${first!.url}/${second!.place.ports.http}`)).text();
    const connections = async () => Object.values(await sample('member_connections')).join();
    await until(async () => (await connections()) === '3,3');
    expect(await scrape('link_connections')).toEqual({ 'node 0>node 1': 3, 'node 1>node 0': 3 });
    expect(await scrape('link_bytes_total')).toEqual({});
    // Node opens some descriptors and threads for itself.
    expect(Math.floor(((await ofFirst('open_fds')) - fds) / 100)).toBe(7);
    expect(await ofFirst('threads')).toBeGreaterThanOrEqual(threads + 2);
    expect(await ofFirst('memory_bytes')).toBeGreaterThan(memory + 30e6);
    expect(await ofFirst('memory_limit_bytes')).toBeGreaterThan(memory + 30e6);
    // The limit is that of the server, plus the few descriptors of the shell.
    expect(await ofFirst('max_fds')).toBeGreaterThan(1000);
    expect(await ofFirst('max_fds')).toBeLessThan(1050);
    await sampler.sampleDisks();
    expect(Math.round((await ofFirst('disk_bytes')) / 1e6)).toBe(1);
    expect(await ofFirst('disk_free_bytes')).toBeGreaterThan(0);
    expect(await ofFirst('disk_room_bytes')).toBeGreaterThan(0);
    // The kernel counts nothing for a tmpfs.
    if (statfsSync(runDirectory).type !== TMPFS)
      expect(Math.round((await ofFirst('written_bytes_total')) / 1e6)).toBe(1);
    expect(await ofFirst('max_threads')).toBeGreaterThan(threads);
  });

  test('follows a member that starts again', async () => {
    const node = cluster.nodes[0]!;
    const cpuSeconds = await ofFirst('cpu_seconds_total');
    await node.kill();
    expect(Object.keys(await sample('member_open_fds'))).toEqual(['node 1']);
    expect(await ofFirst('cpu_seconds_total')).toBe(cpuSeconds);
    await node.start();
    await until(() => node.isReady());
    await until(async () => (await ofFirst('cpu_seconds_total')) > cpuSeconds);
    expect(await ofFirst('open_fds')).toBeLessThan(100);
    expect(await scrape('link_connections')).toEqual({ 'node 0>node 1': 0, 'node 1>node 0': 0 });
  });
});
