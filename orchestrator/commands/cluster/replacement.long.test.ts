// @needs time

/** A key-value node whose log was damaged while the cluster was down: the others start, and one command replaces it. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Playground, portForUp } from '../../testing/cli.ts';

const playground = new Playground();
playground.environment.STRESS_TEST_DATA = join(playground.directory, 'data');
const gameday = (words: string) => playground.run(...words.split(' '));

afterAll(async () => {
  await gameday('bombarder cluster stop');
  await playground.remove();
}, 60_000);

/** Flips a bit of the first record, which others follow. */
function damage(dataDirectory: string): void {
  const directory = join(dataDirectory, 'wal');
  const file = join(directory, readdirSync(directory).sort()[0]!);
  const data = readFileSync(file);
  data[270]! ^= 1;
  writeFileSync(file, data);
}

test.each([
  ['up kv', 'down kv', join(playground.directory, 'up/kv/nodes')],
  ['bombarder cluster start', 'bombarder cluster stop', join(playground.directory, 'data')],
])(
  '%s',
  async (start, stop, data) => {
    const port = `--port ${portForUp()}${start === 'up kv' ? ' --faults' : ''}`;
    expect(await gameday(`${start} ${port}`)).toMatchObject({ code: 0 });
    await gameday(stop);
    damage(join(data, 'node_2'));

    const damaged = await gameday(`${start} ${port}`);
    expect(damaged).toMatchObject({
      code: 4,
      stderr: expect.stringMatching(/2 of 3 nodes ready[\s\S]*wal is damaged/),
    });
    expect(damaged.stderr).toContain(`${start} --replace 2\``);
    expect(damaged.stderr).not.toContain('--join');
    if (start === 'up kv') {
      expect(await gameday('fault heal')).toMatchObject({ code: 1, stdout: '2 of 3 nodes ready\n' });
      expect((await gameday('status kv')).stdout).toMatch(
        /node 1 .* ready[\s\S]*node 2 .* gone[\s\S]*node 2: .*wal is damaged/,
      );
    }

    expect(await gameday(`${start} --replace 0`)).toMatchObject({
      stderr: expect.stringContaining('node 0 is running'),
    });
    expect(await gameday(`${start} --replace 2`)).toMatchObject({ code: 0 });
    await gameday(stop);
    expect(await gameday(`${start} ${port}`)).toMatchObject({ code: 0 });
    expect(readdirSync(data)).toContain('node_2.replaced-1');
    expect(JSON.parse(readFileSync(join(data, 'node_2/meta.json'), 'utf8'))).toMatchObject({ nodeId: 5 });
    await gameday(stop);
  },
  600_000,
);
