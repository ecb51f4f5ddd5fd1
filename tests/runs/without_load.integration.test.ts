/** The command line from end to end, where it needs neither k6 nor Prometheus. */
import { afterAll, describe, expect, test } from '@jest/globals';
import { Playground, portForUp } from '../../orchestrator/testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

test('what cannot be run is one JSON document, too', async () => {
  const { code, stdout: text } = await playground.run('run', 'kv/smok', '--json');
  expect(code).toBe(2);
  expect(JSON.parse(text)).toMatchObject({ exitCode: 2, error: { code: 'SCENARIO_UNKNOWN' } });
});

describe('a cluster that stays', () => {
  test('is started, shown and ended', async () => {
    const port = String(portForUp());
    const up = await playground.run('up', 'kv', '--port', port);
    const said = expect.stringContaining(`node 0  http://127.0.0.1:${port}`);
    expect(up).toEqual({ code: 0, stdout: said, stderr: expect.any(String) });
    const status = JSON.parse((await playground.run('status', 'kv', '--json')).stdout);
    expect(status.systems[0].nodes.map((node: { ready: boolean }) => node.ready)).toEqual([true, true, true]);
    expect(status.systems[0].nodes.flatMap((node: { roles: string[] }) => node.roles)).toEqual(['leader']);
    const again = await playground.run('up', 'kv', '--port', port);
    expect(again.stderr).toContain('kv is already running');
    expect(again.code).toBe(4);
    expect((await playground.run('down', 'kv')).stdout).toBe('stopped 3 processes\n');
    expect((await playground.run('status', 'kv')).stdout).toMatch(
      /^kv is not running: start it with `(npx )?gameday up kv`\n$/,
    );
  });
});
