// @needs time

/** Two values of a parameter, on a system that is reached through `connect`. */
import { afterAll, expect, test } from '@jest/globals';
import { Project } from '../../gate/testing/project.ts';

const GATE_MS = 400_000;

const project = new Project({
  'my home/node.cjs': `const entries = new Map();
    require('node:http').createServer(({ url }, response) => {
      const [, key, value] = url.split('/');
      if (value) entries.set(key, value);
      setTimeout(() => response.end(entries.get(key)), value ? process.argv[3] : 80);
    }).listen(process.argv[2], '127.0.0.1');`,
  'my home/system.ts': `export default {
    version: 1, name: 'mine', nodes: { default: 1, min: 1, max: 1 }, ports: ['http'],
    parameters: { write_ms: '80', driver_ms: '0', unused: 'a' },
    start: ({ ports }, { parameters }) => ({ command: [process.execPath, import.meta.dirname + '/node.cjs', ports.http, parameters.write_ms] }),
    sidecars: { idler: () => ({ command: ['sleep', '600'] }) },
    connect({ host, ports }, { parameters }) {
      const ask = async (...words) => {
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Number(parameters.driver_ms));
        const response = await fetch('http://' + host + ':' + ports.http + '/' + words.map(encodeURIComponent).join('/'));
        return decodeURIComponent(await response.text()) || null;
      };
      return { write: (key, value) => ask(key, value), read: (key) => ask(key), readAll: async () => ({}) };
    },
  };`,
  'my home/scenarios/smoke.yaml':
    'version: 2\nid: smoke\ntitle: Smoke\nsystem: mine\nload: { workload: register, concurrency: 4, duration: 10s }\n',
});
afterAll(() => project.remove());

const gate = (...words: string[]) => project.gate('--pairs', '2', ...words).ended;

test(
  'the kind of operation that a value slows is named',
  async () => {
    const { code, stdout } = await gate('--base', 'write_ms=80', '--head', 'write_ms=200');
    expect(stdout).toMatch(/write is 2\.\d times slower/);
    expect(stdout).toMatch(/^read .*✔$/m);
    expect(code).toBe(1);
  },
  GATE_MS,
);

test(
  'neither a bridge that is the limit nor a value that nothing reads can pass',
  async () => {
    const { code, stdout } = await gate('--base', 'unused=b', '--set', 'driver_ms=20');
    expect(stdout).toMatch(
      /INCONCLUSIVE.*both values of unused start the same programs.*the bridge was the bottleneck/s,
    );
    expect(code).toBe(3);
  },
  GATE_MS,
);

test.each([
  ['--base write_sm=1', 'did you mean "write_ms"'],
  ['--base write_ms=80', 'both sides have write_ms=80'],
  ['--base main --head write_ms=1', 'two commits or two values'],
])('%s is refused', async (words, text) => {
  expect(await gate(...words.split(' '))).toMatchObject({ code: 2, stderr: expect.stringContaining(text) });
});
