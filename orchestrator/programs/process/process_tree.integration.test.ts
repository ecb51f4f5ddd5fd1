/** Which processes belong to a node, and that signals reach all of them and nobody else. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { describeOnLinux, describeWith, isOnPath } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { Child } from './child.ts';
import { MARK_VARIABLE, newMark } from './mark.ts';
import { isStopped, readProcess, readProcessTable } from './process_table.ts';
import { identify, ProcessTree } from './process_tree.ts';
import { ProcessRegistry } from './registry.ts';
import { asOnMacOs } from './testing/macos.ts';

let directory: string;
let commands: Child[];
let strangers: ChildProcess[];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-tree-'));
  commands = [];
  strangers = [];
});
afterEach(async () => {
  await new ProcessTree(commands.map(({ root }) => root)).kill();
  for (const stranger of strangers) stranger.kill('SIGKILL');
  rmSync(directory, { recursive: true });
});

async function start(script: string): Promise<Child> {
  const registry = new ProcessRegistry({
    file: join(directory, 'processes.json'),
    runId: 'r',
    runDirectory: directory,
  });
  const options = { name: 'node 0', command: 'sh', arguments: ['-c', script], environment: {}, mark: newMark() };
  const child = await Child.start(
    { ...options, workingDirectory: directory, logFile: join(directory, 'log') },
    registry,
  );
  commands.push(child);
  return child;
}

/** A command that writes its pid into the file of that name, and stays. */
function sleeper(name: string): string {
  return `/bin/sh -c 'echo $$ > ${name}; exec /bin/sleep 60'`;
}

function pidOf(name: string): Promise<number> {
  const file = join(directory, name);
  return until(() => existsSync(file) && Number(readFileSync(file, 'utf8'))) as Promise<number>;
}

function stranger(...words: string[]): number {
  const child = spawn('sh', ['-c', 'read line', ...words]);
  strangers.push(child);
  return child.pid!;
}

const pidsOf = (tree: ProcessTree) => tree.members().map(({ pid }) => pid);
// The scripts need `setsid`.
describeOnLinux('by /proc', () => testMembers(readProcessTable));
(isOnPath('ps') ? describeOnLinux : describeWith('ps', false))('by ps', () =>
  testMembers(() => asOnMacOs(readProcessTable)),
);

describeOnLinux('a scan soon after another', () => {
  test('skips the strangers, and finds a new member', async () => {
    const unwanted: (readonly number[] | undefined)[] = [];
    const shell = spawn('sh', ['-c', 'read _; sleep 60 & echo $!; wait'], { detached: true });
    const tree = new ProcessTree([identify(shell.pid!)!], (pids) => {
      unwanted.push(pids);
      return readProcessTable(pids);
    });
    const clock = jest.spyOn(performance, 'now').mockReturnValue(0);
    try {
      expect(pidsOf(tree)).toEqual([shell.pid]);
      shell.stdin.end('\n');
      const [said] = await once(shell.stdout, 'data');
      expect(pidsOf(tree)).toEqual([shell.pid, Number(String(said))]);
      clock.mockReturnValue(1000);
      tree.members();
      expect(unwanted).toEqual([undefined, expect.arrayContaining([process.pid]), undefined]);
    } finally {
      clock.mockRestore();
      await tree.kill();
    }
  });
});

function testMembers(readTable: typeof readProcessTable): void {
  test('a child in a session of its own, an orphan without environment, and a daemon belong to the node', async () => {
    const { root } = await start(
      `env -i setsid ${sleeper('worker')} & (env -i ${sleeper('orphan')} &); (setsid ${sleeper('daemon')} &); wait`,
    );
    const pids = await Promise.all(['worker', 'orphan', 'daemon'].map(pidOf));
    const tree = new ProcessTree([root], readTable);
    await until(() => pidsOf(tree).length === 4);
    expect(pidsOf(tree).sort()).toEqual([root.pid, ...pids].sort());
    await tree.pause();
    expect(pids.map((pid) => isStopped(readProcess(pid)!))).toEqual([true, true, true]);
    tree.resume();
    expect(pids.map((pid) => isStopped(readProcess(pid)!))).toEqual([false, false, false]);
    expect(await tree.kill()).toBe(4);
    expect(pids.map(identify)).toEqual([undefined, undefined, undefined]);
  });

  test('another node does not, nor who only names the mark, nor who has got the number', async () => {
    const [{ root }] = await Promise.all([start('exec sleep 60'), start('exec sleep 60')]);
    const pid = stranger(`${MARK_VARIABLE}=${root.mark}`);
    expect(pidsOf(new ProcessTree([root], readTable))).toEqual([root.pid]);
    for (const reused of [pid, root.pid])
      expect(pidsOf(new ProcessTree([{ pid: reused, started: 'long ago', mark: newMark() }], readTable))).toEqual([]);
  });

  test('the session of a process that a person started is not its own', () => {
    const pid = stranger();
    stranger();
    const root = readTable().rows.find((row) => row.pid === pid)!;
    expect(pidsOf(new ProcessTree([root], readTable))).toEqual([pid]);
  });
}

describeOnLinux('a tree', () => {
  test('has a daemon without environment whose command ended before anybody looked', async () => {
    const command = await start(`env -i setsid ${sleeper('daemon')} &`);
    await command.exited;
    const daemon = await pidOf('daemon');
    expect(pidsOf(new ProcessTree([command.root]))).toEqual([daemon]);
  });

  test('is paused even if each scan takes longer than a signal may', async () => {
    const { root } = await start('exec sleep 60');
    let nowMs = 0;
    const clock = jest.spyOn(performance, 'now').mockImplementation(() => nowMs);
    const slowTable = () => {
      nowMs += 6000;
      return readProcessTable();
    };
    await new ProcessTree([root], slowTable).pause().finally(() => clock.mockRestore());
    expect(isStopped(readProcess(root.pid)!)).toBe(true);
  });

  test('that forks all the time is paused and killed whole', async () => {
    const { root } = await start('for i in $(seq 200); do (env -i setsid sleep 60 &); done; sleep 60');
    const tree = new ProcessTree([root]);
    await until(() => pidsOf(tree).length > 5);
    await tree.pause();
    expect(new ProcessTree([root]).members().filter((member) => !isStopped(member) && member.state !== 'D')).toEqual(
      [],
    );
    tree.resume();
    await tree.kill();
    expect(pidsOf(new ProcessTree([root]))).toEqual([]);
  });

  test('may start a process for its shutdown, which is not told to end', async () => {
    const { root } = await start(`trap 'sleep 0.2 && touch flushed; exit' TERM; ${sleeper('server')} & wait`);
    await pidOf('server');
    expect(await new ProcessTree([root]).terminate(60_000)).toBe('in order');
    expect(existsSync(join(directory, 'flushed'))).toBe(true);
  });

  test('that ignores SIGTERM is killed after its time, and sooner when Gameday is interrupted', async () => {
    const deaf = (name: string) => start(`trap '' TERM; ${sleeper(name)}`);
    const [first, second] = await Promise.all([deaf('first'), deaf('second')]);
    await Promise.all(['first', 'second'].map(pidOf));
    const endings = await Promise.all([
      new ProcessTree([first.root]).terminate(50),
      new ProcessTree([second.root]).terminate(3_600_000, AbortSignal.abort()),
    ]);
    expect(endings).toEqual(['killed', 'killed']);
  });
});
