// @needs quiet-machine

/** The remedies that runbooks give for a cluster of `up`, pasted into a shell as they are written. A drill never runs them. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { RUNBOOKS } from '../../model/runbook_text.ts';
import { Playground, portForUp, root } from '../../testing/cli.ts';
import { parseSteps } from './steps.ts';

const playground = new Playground();
afterAll(() => playground.remove(), 120_000);

const TIMEOUT_MS = 900_000;
const unmarkedOf = (alert: string) => parseSteps(readFileSync(join(root, RUNBOOKS, `${alert}.md`), 'utf8')).unmarked;
const all = readdirSync(join(root, RUNBOOKS)).flatMap((file) => unmarkedOf(file.replace(/\.md$/, '')));

function paste(line: string, variables: Record<string, string> = {}): string {
  const script = `gameday() { "${process.execPath}" "${root}/bin/gameday.mjs" "$@"; }; ${line}`;
  const env = { ...process.env, GAMEDAY_DIRECTORY: playground.directory, NODE: '1', ...variables };
  const { status, stdout, stderr } = spawnSync('bash', ['-uc', script], { cwd: root, env, encoding: 'utf8' });
  if (status !== 0) throw new Error(`\`${line}\` exited with ${status}: ${stderr}`);
  return stdout;
}

interface Node {
  readonly url: string;
  readonly pid: number | null;
  readonly roles: readonly string[];
}

function nodesOf(system: string): Node[] {
  return JSON.parse(paste(`gameday status ${system} --json`)).systems[0].nodes;
}

test.each(['kv', 'counter', 'graph', 'avalanche'])(
  '%s: a node is stopped, healed and restarted, and the cluster stopped',
  (system) => {
    const remedies = [
      ...new Set(all.filter((line) => line.startsWith('gameday ') && line.split(' ').includes(system))),
    ];
    const left = new Set(remedies.filter((line) => !line.includes('--replace')));
    const take = (word: string) => remedies.filter((line) => line.includes(` ${word} `) && left.delete(line));
    const [heal] = take('heal');
    paste(`gameday up ${system} --port ${portForUp(system)}`);
    for (const kill of take('kill')) {
      paste(kill);
      expect(
        nodesOf(system)
          .map(({ pid }) => pid === null)
          .slice(0, 3),
      ).toEqual([false, true, false]);
      paste(heal!);
      expect(nodesOf(system)[1]!.pid).not.toBeNull();
    }
    for (const restart of take('restart')) {
      const before = nodesOf(system)[1]!.pid;
      paste(restart);
      expect([null, before]).not.toContain(nodesOf(system)[1]!.pid);
    }
    paste(take('down')[0] ?? `gameday down ${system}`);
    expect(nodesOf(system).filter(({ pid }) => pid !== null)).toEqual([]);
    expect([...left]).toEqual([]);
    if (system === 'avalanche') {
      const check = unmarkedOf('AvalancheCorruptRecord').find((line) => line.includes('check_program'))!;
      paste(check, { NODE_DATA: join(playground.directory, 'up/avalanche/nodes/node_1') });
    }
    paste(`gameday down ${system} --delete-data`);
  },
  TIMEOUT_MS,
);

test(
  'kv: a follower gets a snapshot, and a node is replaced',
  () => {
    paste(`gameday up kv --port ${portForUp()}`);
    const nodes = nodesOf('kv');
    const leader = nodes.find(({ roles }) => roles.includes('leader'))!;
    const address = new URL(nodes.find((node) => node !== leader)!.url).host;
    const resync = unmarkedOf('KvFollowerLagging').find((line) => line.includes('force-resync'))!;
    expect(JSON.parse(paste(resync, { LEADER_URL: leader.url, ADDRESS: address }))).toMatchObject({ target: address });

    for (const [times, alert] of ['KvDiverged', 'KvFsyncSlow'].entries()) {
      for (const line of unmarkedOf(alert)) if (line.startsWith('gameday ')) paste(line);
      const meta = readFileSync(join(playground.directory, 'up/kv/nodes/node_1/meta.json'), 'utf8');
      expect(JSON.parse(meta)).toMatchObject({ nodeId: 4 + 3 * times });
    }
  },
  TIMEOUT_MS,
);

test(
  'etcd: the history is compacted, the members are defragmented, and the alarm is cleared',
  () => {
    paste(`gameday up --system examples/etcd/system.ts --port ${portForUp()}`);
    const urls = nodesOf('etcd').map(({ url }) => url);
    const post = (path: string, body: object) => paste(`curl -sS ${urls[0]}/v3/${path} -d '${JSON.stringify(body)}'`);
    for (const value of ['YQ==', 'Yg==']) post('kv/put', { key: 'YQ==', value });
    const memberID = JSON.parse(post('maintenance/status', {})).header.member_id;
    post('maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE', memberID });
    expect(post('kv/put', { key: 'YQ==' })).toContain('database space exceeded');

    const runbook = readFileSync(join(root, 'examples/etcd/runbooks/EtcdBackendQuotaLow.md'), 'utf8');
    paste(['set -e', `NODE_URLS=(${urls.join(' ')})`, ...parseSteps(runbook).unmarked].join('\n'), {
      NODE_URL: urls[0]!,
    });
    expect(post('kv/range', { key: 'YQ==', revision: 2 })).toContain('has been compacted');
    expect(JSON.parse(post('kv/put', { key: 'YQ==' }))).toHaveProperty('header');
  },
  TIMEOUT_MS,
);
