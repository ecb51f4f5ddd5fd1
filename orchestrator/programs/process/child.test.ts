import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Child } from './child.ts';
import { identify } from './process_tree.ts';
import { ProcessRegistry } from './registry.ts';

let directory: string;
let registry: ProcessRegistry;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-child-'));
  registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId: 'r', runDirectory: directory });
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Stands for a full disk: the registry can no longer write its file. */
function fillDisk(): void {
  rmSync(join(directory, 'processes.json'), { force: true });
  mkdirSync(join(directory, 'processes.json'));
}

function start(code: string): Promise<Child> {
  return Child.start(
    {
      name: 'sleeper',
      command: process.execPath,
      arguments: ['-e', code],
      environment: {},
      workingDirectory: directory,
      logFile: join(directory, 'log'),
    },
    registry,
  );
}

test('a child that cannot be registered does not stay', async () => {
  let pid: number | undefined;
  const add = registry.add.bind(registry);
  registry.add = (name, number) => {
    pid = number;
    add(name, number);
  };
  fillDisk();
  await expect(start('setInterval(() => {}, 1000)')).rejects.toThrow('EISDIR');
  const deadline = performance.now() + 60_000;
  while (identify(pid!) !== undefined && performance.now() < deadline) {
    await new Promise((resume) => setTimeout(resume, 20));
  }
  expect(identify(pid!)).toBeUndefined();
});

test('the end of a child on a full disk is no mistake', async () => {
  const child = await start('setInterval(() => {}, 1000)');
  fillDisk();
  await child.stop(1000);
  expect(() => registry.remove(child.pid)).not.toThrow();
});

test('the end of its log has nothing of an earlier process that wrote to the same file', async () => {
  await (await start('console.log("cannot open store")')).exited;
  const child = await start('console.log("ready\\nto go")');
  await child.exited;
  expect(child.logTail(9)).toBe('ready\nto go');
  expect(child.logTail(1)).toBe('to go');
});
