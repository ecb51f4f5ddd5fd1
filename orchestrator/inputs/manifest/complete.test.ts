import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import type { ClusterPlan, Command, NodePlace, System } from '../../../api/system.ts';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import bare from '../../testing/bare/system.ts';
import { limitsOf } from '../scenario/limits.ts';
import { completeManifest } from './complete.ts';
import { manifestProblems } from './schema.ts';

const top = temporaryFolder();

const NODE: NodePlace = { index: 0, host: '127.0.0.1', ports: { client: 20_001 }, dataDirectory: '/data' };
const PLAN: ClusterPlan = { nodes: [NODE], sharedDirectory: '/', tools: {} };
const SHORT = {
  version: 1,
  name: 'store',
  ports: ['client', 'peer'],
  parameters: { sync: 'off' },
  start: ({ ports }, { parameters }) => ['store', '--port', ports.client, '--sync', parameters.sync],
} satisfies System;
const complete = (change: Partial<System>) => completeManifest({ ...SHORT, ...change }, top);
const started = (command: unknown) => complete({ start: () => command as Command }).start!(NODE, PLAN);

describe('a short manifest', () => {
  test('has no problems, and gets every required field', () => {
    expect(manifestProblems(SHORT, top)).toEqual([]);
    expect(complete({})).toMatchObject({
      title: 'store',
      nodes: { default: 3, min: 1, max: 9 },
      ports: [
        { name: 'client', first: 18_100 },
        { name: 'peer', first: 18_200 },
      ],
      faults: ['kill', 'pause', 'restart'],
      files: { rules: [] },
    });
    expect(complete({ nodes: 50 }).nodes).toEqual({ default: 50, min: 1, max: 99 });
    expect(complete({ programs: ['store'] }).programs!({})).toEqual(['store']);
  });

  test('with `compose` has a node for each service, and needs no ports', () => {
    const system: System = { version: 1, name: 'shop', compose: { file: 'compose.yml', services: ['a', 'b'] } };
    expect(completeManifest(system, top)).toMatchObject({
      nodes: { default: 2, min: 2, max: 2 },
      ports: [{ name: 'http' }],
    });
  });

  test('with `elsewhere` takes the faults whose hooks it has', () => {
    const hook = async () => {};
    const elsewhere = { targets: ['http://127.0.0.1:1'], kill: hook, start: hook, pause: hook, resume: hook };
    expect(complete({ start: undefined, elsewhere })).toMatchObject({ nodes: { default: 1 }, faults: ['kill'] });
    expect(complete({ start: undefined, elsewhere, paths: { ready: '/' } }).faults).toEqual(['kill', 'pause']);
  });

  test('with `connect` is not told to add HTTP paths or roles', () => {
    const connect = () => ({ write: async () => {}, readAll: () => ({}) });
    expect(limitsOf(complete({ connect }), []).join()).not.toMatch(/paths|roles|faults/);
  });

  test.each([
    [['failover'], 'failover'],
    [['chaos', 'smoke'], 'smoke'],
    [['drills/down', 'more/storm'], 'more/storm'],
    [[], 'scenarios/smoke.yaml'],
  ])('with the scenarios %j runs %s', (names, expected) => {
    const home = mkdtempSync(join(top, 'home-'));
    for (const file of names.map((name) => join(home, 'scenarios', `${name}.yaml`))) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, '');
    }
    expect(completeManifest(SHORT, home).defaultScenario).toBe(expected);
  });
});

test('a manifest that spells out the other defaults gets the usual faults, too', () => {
  const { faults: _, ...long } = bare;
  const manifest = completeManifest(long, top);
  expect(manifest).toEqual({ ...long, faults: ['kill', 'pause', 'restart'], start: expect.any(Function) });
  expect(manifest.start!(NODE, PLAN)).toEqual(long.start(NODE));
});

describe('a command', () => {
  test('is a list of words, and sees the parameters with their defaults', () => {
    const { start } = complete({});
    expect(start!(NODE, PLAN)).toEqual({
      command: 'store',
      arguments: ['--port', '20001', '--sync', 'off'],
      environment: {},
    });
    expect(start!(NODE, { ...PLAN, parameters: { sync: 'on' } }).arguments.at(-1)).toBe('on');
  });

  test('names its files by their paths', () => {
    const files = { 'store.conf': 'a' };
    expect(started({ command: ['store', 'store.conf', 'other.conf'], environment: { N: 1 }, files })).toEqual({
      command: 'store',
      arguments: ['/data/store.conf', 'other.conf'],
      environment: { N: '1' },
      files,
    });
  });

  test('has the user of the manifest unless it names one', () => {
    const { setUp, sidecars } = complete({
      user: 'nobody',
      setUp: () => [['init'], { command: 'chmod', user: 'root' }],
      sidecars: { watch: () => ['watch'] },
    });
    const commands = [...setUp!(NODE, PLAN), sidecars!.watch!(NODE, PLAN)];
    expect(commands.map(({ user }) => user)).toEqual(['nobody', 'root', 'nobody']);
  });

  test.each<[unknown, string]>([
    ['store --port 1', '`start` of the manifest returned "store --port 1": expected a list of words'],
    [[], '`start` of the manifest returned []: expected a list of words'],
    [Promise.resolve(['store']), 'returned "a promise"'],
    [['store', '--port', undefined], 'has undefined after "--port": is the name of a port or a parameter misspelt?'],
    [['store', ['a']], 'has ["a"] after "store": expected a string or a number'],
    [{ command: 'store', args: [] }, 'has the unknown field "args"'],
    [{ command: 'store', files: { 'a/../../b': '' } }, 'has "a/../../b" in `files`: expected a path inside the data'],
    [{ command: 'store', files: { '/etc/store.conf': '' } }, 'expected a path inside the data directory'],
    [{ command: 'store', files: { a: 1 } }, 'has no text for "a"'],
  ])('%j is refused', (command, message) => {
    expect(() => started(command)).toThrow(message);
  });

  test('of `setUp` must be in a list', () => {
    const { setUp } = complete({ setUp: () => ['initdb', '/data'] as never });
    expect(() => setUp!(NODE, PLAN)).toThrow('returned ["initdb","/data"]: expected a list of commands');
  });
});
