/** With the real jest: no test is lost, and no failure is hidden or late. */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { runJest } from './jest.ts';
import { Processes } from './processes.ts';
import { runInSuites } from './suites.ts';

const root = join(import.meta.dirname, '../..');
const PASSING = "test('passes', () => {});";
const WAITING = `await null; ${PASSING}`;

/** Runs test files with these sources, which are named `0.test.ts`, `1.test.ts` and so on. */
async function run(
  sources: string[],
  { runner = runInSuites, part = {}, skipPolicy = {}, onLine = (_: string) => {} } = {},
) {
  const cache = join(root, 'node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  using directory = mkdtempDisposableSync(join(cache, 'tests-'));
  const files = sources.map((source, index) => {
    const file = join(directory.path, `${index}.test.ts`);
    writeFileSync(file, `import { jest } from '@jest/globals';\n${source}`);
    return { path: relative(root, file), ...part };
  });
  let output = '';
  const result = await runner(files, ['--maxWorkers=1', '--workerIdleMemoryLimit=1KB'], {
    root,
    processes: new Processes(root),
    skipPolicy: { strict: true, without: [], ...skipPolicy },
    signal: new AbortController().signal,
    onStep: () => {},
    print(line) {
      output += `${line}\n`;
      onLine(line);
    },
  });
  const statuses = result.files.flatMap(({ tests }) => tests.map(({ status }) => status));
  return { ok: result.ok, output, statuses };
}

describe('suites', () => {
  test('files share a context, but not their hooks, spies and timers', async () => {
    const first = `
      globalThis.hookCalls = 0;
      beforeEach(() => { globalThis.hookCalls += 1; });
      test('leaves a spy and fake timers', () => {
        jest.spyOn(Math, 'random').mockReturnValue(2);
        jest.useFakeTimers({ now: 0 });
      });`;
    const second = `
      test('sees neither', () => {
        expect(globalThis.hookCalls).toBe(1);
        expect(Math.random()).toBeLessThan(1);
        expect(Date.now()).toBeGreaterThan(0);
      });`;
    expect(await run([first, second, WAITING])).toEqual({ ok: true, output: '', statuses: Array(3).fill('passed') });
  });

  test('a file that changes the environment has a context of its own', async () => {
    const changes = `process.env.CHANGED = '1';\n${PASSING}`;
    const looks = "test('sees no change', () => expect(process.env.CHANGED).toBeUndefined());";
    expect(await run([changes, looks, PASSING])).toMatchObject({ ok: true, statuses: Array(3).fill('passed') });
  });

  test('files run although none of them can be in a suite', async () => {
    expect(await run([WAITING, WAITING])).toMatchObject({ ok: true, statuses: ['passed', 'passed'] });
  });

  test('failures, errors while loading and skips name their file', async () => {
    const { ok, output, statuses } = await run([
      "test('fails', () => expect(1).toBe(2));",
      "throw new Error('broken');",
      "test.skip('is skipped', () => {});",
      PASSING,
    ]);
    expect({ ok, statuses }).toEqual({ ok: false, statuses: ['failed', 'failed', 'failed', 'passed'] });
    expect(output).toMatch(/^✗ \S+0\.test\.ts fails\n +expect/m);
    expect(output).toMatch(/^✗ \S+1\.test\.ts can be loaded\n +broken/m);
    expect(output).toMatch(/^✗ \S+2\.test\.ts is skipped\n +must not be skipped: use testWith/m);
  });

  test.each([
    ["test.todo('later');", 'must not be skipped'],
    ["test.only('this one', () => {});", 'must not skip the others'],
  ])('%s fails', async (source, reason) => {
    const { ok, output } = await run([source, PASSING]);
    expect(ok).toBe(false);
    expect(output).toContain(reason);
  });

  test('a file without tests fails', async () => {
    const { ok, output } = await run([PASSING, '']);
    expect(ok).toBe(false);
    expect(output).toContain('must contain at least one test');
  });
});

test('a failure is printed while its file still runs', async () => {
  using directory = mkdtempDisposableSync(join(root, 'node_modules/.cache/seen-'));
  const seen = join(directory.path, 'seen');
  const source = `
    import { existsSync } from 'node:fs';
    test('fails', () => expect(1).toBe(2));
    test('ends when that was seen', async () => {
      while (!existsSync(${JSON.stringify(seen)})) await new Promise((resolve) => setTimeout(resolve, 20));
    }, 60_000);`;
  const onLine = (line: string) => void (line.startsWith('✗') && writeFileSync(seen, ''));
  expect(await run([source], { onLine })).toMatchObject({ ok: false, statuses: ['failed', 'passed'] });
});

describe('a test that lacks a need', () => {
  const source = "test.skip('the page [needs chromium]', () => {});";

  test.each([{ strict: false }, { without: ['chromium'] }])('is skipped and shown with %j', async (skipPolicy) => {
    const { ok, output } = await run([source], { skipPolicy });
    expect(ok).toBe(true);
    expect(output).toMatch(/^skipped: \S+0\.test\.ts the page \[needs chromium\]$/m);
  });

  test('fails with --strict', async () => {
    const { ok, output } = await run([source], { skipPolicy: { without: ['docker'] } });
    expect(ok).toBe(false);
    expect(output).toContain('provide it, or pass --without chromium');
  });
});

describe('a part of a file', () => {
  const source = `
    describe('a loss', () => test('fails', () => {}));
    describe('a soak', () => {
      beforeAll(() => process.stderr.write('the soak begins\\n'));
      test('passes', () => {});
    });`;
  const titled = (...titles: string[]) => ({ runner: runJest, part: { titles } });

  test('runs neither the other tests nor their hooks', async () => {
    expect(await run([source], titled('loss fails'))).toEqual({ ok: true, output: '', statuses: ['passed'] });
  });

  test('fails if no test has one of its titles any more', async () => {
    const { ok, output } = await run([source], titled('loss', 'partition'));
    expect(ok).toBe(false);
    expect(output).toContain('no test has "partition" in its title');
  });

  test('fails if its group is skipped, unless --without names the need', async () => {
    const skipped = "test.skip('in containers [all of its tests] [needs docker]', () => {});";
    expect((await run([skipped], titled('loss'))).ok).toBe(false);
    expect((await run([skipped], { ...titled('loss'), skipPolicy: { without: ['docker'] } })).ok).toBe(true);
  });
});
