/** What a whole command keeps of its own runs and of older ones. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

/** Writes a system whose node does not start, so that its runs are short. Returns the words that run all scenarios. */
function suiteOf(count: number): string[] {
  const home = join(playground.directory, 'shop');
  mkdirSync(join(home, 'scenarios'), { recursive: true });
  writeFileSync(join(home, 'load.js'), 'export default () => {};');
  const manifest = "export default { version: 1, name: 'shop', nodes: 1, ports: ['http'], start: () => ['false'] };";
  writeFileSync(join(home, 'system.ts'), manifest);
  for (let index = 10; index < 10 + count; index++) {
    const load = 'load: { script: load.js, rate: 5/s, duration: 3s }';
    writeFileSync(
      join(home, `scenarios/s${index}.yaml`),
      `{ version: 2, id: s${index}, title: S, system: shop, ${load} }`,
    );
  }
  return ['run', 'all', '--system', join(home, 'system.ts'), '--json'];
}

test('a suite of 31 keeps all its runs, and prunes those of an older release', async () => {
  const older = Array.from({ length: 9 }, (_, day) => `2020010${day + 1}T000000Z-old-0000`);
  for (const id of older) mkdirSync(join(playground.directory, 'runs', id), { recursive: true });
  const runs: { directory: string }[] = JSON.parse((await playground.run(...suiteOf(31))).stdout).runs;
  expect(runs.filter(({ directory }) => existsSync(join(directory, 'run.json')))).toHaveLength(31);
  expect(readdirSync(join(playground.directory, 'runs')).filter((id) => older.includes(id))).toEqual(older.slice(-4));
  const { at } = JSON.parse(readFileSync(join(runs.at(-1)!.directory, 'command.json'), 'utf8'));
  const ended = new Date(playground.record().phases.at(-1)!.to!).toISOString().replace(/[-:]/g, '');
  expect(at >= ended).toBe(true);
}, 240_000);
