// @needs quiet-machine

/** Whole runs in network namespaces, as they look from outside. */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import type { RunRecord } from '../../orchestrator/model/record.ts';
import { installRelease } from '../../orchestrator/programs/grafana/testing/installations.ts';
import { type Gameday, Playground, root } from '../../orchestrator/testing/cli.ts';
import { describeWithNamespaces } from '../../orchestrator/testing/namespaces.ts';

const SYSTEM = ['--system', join(root, 'orchestrator/testing/gossip/system.ts')];

jest.setTimeout(180_000);

/** Empty if the process has ended. */
function networkOf(pid: number | string): string {
  try {
    return readlinkSync(`/proc/${pid}/ns/net`);
  } catch {
    return '';
  }
}

/** A namespace without a name lives only as long as a process is in it, or the orchestrator holds it. */
function processesIn(networks: ReadonlySet<string>): string[] {
  return readdirSync('/proc').filter((name) => /^\d+$/.test(name) && networks.has(networkOf(name)));
}

describeWithNamespaces('a run in namespaces', () => {
  let playground: Playground;
  beforeEach(() => {
    playground = new Playground();
  });
  afterEach(() => playground.remove());

  /** Starts a run, and resolves when a fault of each kind is in force. */
  async function underAllFaults(
    ...flags: string[]
  ): Promise<{ run: Gameday; networks: Set<string>; orchestrator: number }> {
    const run = playground.start('run', 'all-at-once', ...SYSTEM, ...flags);
    for (const fault of ['bridge: partition', 'loss: packet_loss', 'narrow: bandwidth', 'resets: reset'])
      await run.says(fault);
    const networks = new Set(playground.processes().map(networkOf).filter(Boolean));
    // Grafana stays outside.
    networks.delete(networkOf('self'));
    expect(networks.size).toBe(4);
    const registry = JSON.parse(readFileSync(join(playground.runDirectory, 'processes.json'), 'utf8'));
    return { run, networks, orchestrator: registry.orchestrator.pid };
  }

  test('cuts UDP broadcasts; --json, --remote-write and the exit code of a suite work', async () => {
    const requests: string[] = [];
    const receiver = createServer((request, response) => {
      requests.push(`${request.url} ${request.headers.authorization} ${request.headers['content-encoding']}`);
      request.resume().on('end', () => response.writeHead(204).end());
    });
    await once(receiver.listen(0, '127.0.0.1').unref(), 'listening');
    const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/push`;
    playground.environment.GAMEDAY_REMOTE_WRITE_TOKEN = 'secret';
    const { code, stdout } = await playground.run('run', 'healthy', 'cut', ...SYSTEM, '--json', '--remote-write', url);
    receiver.close();
    const { exitCode, runs } = JSON.parse(stdout);
    expect([code, exitCode, runs.length]).toEqual([0, 0, 2]);
    // Each run had a process of its own, but they are pruned as those of one command.
    const commandOf = (directory: string) => JSON.parse(readFileSync(join(directory, 'command.json'), 'utf8')).pid;
    expect(commandOf(runs[0].directory)).toBe(commandOf(runs[1].directory));
    const { faults, nodes, remoteWrite } = playground.record();
    expect(nodes[0]!.url).toBe('http://10.77.0.10:20000');
    expect(faults[0]!.effect).toMatch(/^\d{3} packets were dropped$/);
    expect(remoteWrite).toMatchObject({ url, missing: 0 });
    expect(new Set(requests)).toEqual(new Set(['/push Bearer secret snappy']));
  });

  test('leaves the other scenarios of its suite on the machine, and cuts off a minority and a majority', async () => {
    const manifest = join(playground.directory, 'home/system.ts');
    const scenario = (name: string, text: string) => {
      const load = 'load: { script: steady.ts, rate: 20/s, duration: 12s }\nsettle: 5s\nobjectives: { recovery: 5s }';
      const head = `version: 2\nid: ${name}\ntitle: ${name}\nsystem: gossip\n${load}`;
      writeFileSync(join(dirname(manifest), `scenarios/${name}.yaml`), `${head}\n${text}\n`);
    };
    cpSync(dirname(SYSTEM[1]!), dirname(manifest), { recursive: true });
    // Outside a namespace the nodes must not broadcast. They serve what they got from a server of the machine.
    const outside = createServer((_, response) => response.end('gossip_peers 2\n'));
    await once(outside.listen(0, '127.0.0.1').unref(), 'listening');
    const server = `fetch('http://127.0.0.1:${(outside.address() as AddressInfo).port}').then((got) => got.text())
        .then((text) => http.createServer((_, to) => to.end(text)).listen(process.argv[1], '127.0.0.1'))`;
    writeFileSync(
      manifest,
      `import gossip from ${JSON.stringify(SYSTEM[1])};
        const { network, ...rest } = gossip;
        const quiet = ({ ports }) => [process.execPath, '--eval', ${JSON.stringify(server)}, ports.http];
        export default { ...rest, start: (node) => (node.host === '127.0.0.1' ? quiet(node) : gossip.start(node)) };`,
    );
    scenario('plain', 'criteria: [{ alert: GossipNodeAlone, expect: silent }]');
    for (const side of ['minority', 'majority']) {
      const fault = `faults: [{ name: cut, at: 2s, partition: ${side}, heal_after: 7s }]`;
      scenario(side, `${fault}\ncriteria: [{ alert: GossipNodeAlone, expect: firing, during: cut }]`);
    }
    const { stdout, stderr } = await playground.run(
      'run',
      'minority',
      'plain',
      'majority',
      '--system',
      manifest,
      '--json',
    );
    const records: RunRecord[] = JSON.parse(stdout).runs.map(({ record }: { record: RunRecord }) => record);
    outside.close();
    expect(records.map(({ error }) => error)).toEqual([undefined, undefined, undefined]);
    // On either side of the cut, exactly one of the three nodes is alone.
    expect(records.map(({ verdict }) => verdict!.criteria[0]!.firing.length)).toEqual([1, 0, 1]);
    expect(stderr.match(/^3 runs: /gm)).toHaveLength(1);
  }, 540_000);

  test('drills an alert', async () => {
    const { stdout } = await playground.run('drill', 'GossipNodeAlone', '--no-healthy', ...SYSTEM, '--json');
    expect(JSON.parse(stdout).drills).toMatchObject([{ alert: 'GossipNodeAlone', detectMs: expect.any(Number) }]);
    const { id } = playground.record();
    const read = (file: string) => readFileSync(join(playground.runDirectory, file), 'utf8');
    expect(read('overview.html')).toContain(`<a href="../${id}/report.html">GossipNodeAlone</a>`);
    expect(read('report.html')).toContain(`href="../${id}/overview.html"`);
  });

  test('has a live page, `watch` and --observe; Ctrl-C during the faults leaves nothing', async () => {
    playground.environment.GAMEDAY_GRAFANA = installRelease(join(playground.directory, 'grafana'));
    const { run, networks } = await underAllFaults('--observe');
    const { origin } = new URL(/http:\S+\/d\/\S+/.exec(run.said)![0]);
    const query = `${origin}/api/datasources/proxy/uid/gameday/api/v1/query?query=gossip_peers`;
    await until(async () => (await (await fetch(query)).text()).includes('10.77.0.12'));
    const page = await fetch(/^live +(\S+)/m.exec(run.said)![1]!);
    expect(await page.text()).toContain('Every fault of nftables is in force');
    const watch = playground.start('watch');
    await watch.says('node 2 ready');
    expect(watch.said).toMatch(/node 0 ready[^;]* first; node 1 ready/);
    watch.signal('SIGINT');
    await watch.ended;
    run.signal('SIGINT');
    expect((await run.ended).code).toBe(130);
    expect(playground.record().faults.filter(({ healedAt }) => healedAt !== undefined)).toHaveLength(4);
    expect(processesIn(networks)).toEqual([]);
  });

  test('ends in order when the process outside is killed', async () => {
    const { run, networks, orchestrator } = await underAllFaults();
    run.signal('SIGKILL');
    await run.ended;
    expect(playground.record().interrupted?.signal).toBe('SIGTERM');
    // The orchestrator has closed its output, and may still be exiting.
    expect(processesIn(networks).filter((pid) => Number(pid) !== orchestrator)).toEqual([]);
  });

  test('cannot be resumed after a SIGKILL, and `down --all` leaves nothing', async () => {
    const { run, networks, orchestrator } = await underAllFaults('--json');
    process.kill(orchestrator, 'SIGKILL');
    expect(JSON.parse((await run.ended).stdout).directories).toEqual([playground.runDirectory]);
    expect(await run.ended).toMatchObject({ code: 4, stderr: expect.stringContaining('down --all') });
    expect(processesIn(networks)).not.toEqual([]);
    const refusal = expect.stringContaining('it ran in namespaces of its own');
    expect(await playground.run('resume')).toMatchObject({ code: 2, stderr: refusal });
    expect((await playground.run('down', '--all')).code).toBe(0);
    expect(processesIn(networks)).toEqual([]);
  });

  test('says which node listens only on 127.0.0.1', async () => {
    Object.assign(playground.environment, { GOSSIP_HOST: '127.0.0.1', GOSSIP_READY_SECONDS: '12' });
    expect((await playground.run('run', 'cut', ...SYSTEM)).code).toBe(4);
    expect(playground.record().error!.message).toMatch(
      /node \d listens only on 127\.0\.0\.1 with its port "http".* `node\.host` \(10\.77\.0\.1\d\)/,
    );
  });

  test('without root and user namespaces, `check` and `doctor` say so, and `run` refuses', () => {
    // The limit holds only inside this user namespace.
    const user = ['--map-user=1000', '--map-group=1000', '--keep-caps'];
    const forbid = ['sh', '-c', 'echo 0 > /proc/sys/user/max_user_namespaces && exec "$@"', 'sh'];
    const gameday = (...words: string[]) =>
      spawnSync('unshare', [...user, ...forbid, process.execPath, join(root, 'bin/gameday.mjs'), ...words], {
        encoding: 'utf8',
        env: { ...process.env, GAMEDAY_DIRECTORY: playground.directory },
      });
    const remedy = 'sudo sysctl user.max_user_namespaces=10000';
    const check = gameday('check', 'cut', ...SYSTEM);
    expect([check.status, check.stdout + check.stderr]).toEqual([0, expect.stringContaining(remedy)]);
    expect(gameday('doctor').stdout).toContain(remedy);
    expect(gameday('run', 'cut', ...SYSTEM)).toMatchObject({ status: 4, stderr: expect.stringContaining(remedy) });
  });
});
