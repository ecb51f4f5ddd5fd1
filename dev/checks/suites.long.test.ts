/** Suites with the real jest: no test is lost, and no failure is hidden. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from '@jest/globals';
import { Processes } from './processes.ts';
import { runInSuites } from './suites.ts';

const root = join(import.meta.dirname, '../..');
const PASSING = "test('passes', () => {});";
const WAITING = `await null; ${PASSING}`;

/** Runs test files with these sources, which are named `0.test.ts`, `1.test.ts` and so on. */
async function run(...sources: string[]) {
  const cache = join(root, 'node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  const directory = mkdtempSync(join(cache, 'tests-'));
  const paths = sources.map((source, index) => {
    const file = join(directory, `${index}.test.ts`);
    writeFileSync(file, `import { jest } from '@jest/globals';\n${source}`);
    return relative(root, file);
  });
  try {
    return await runInSuites(paths, ['--runInBand'], {
      root,
      processes: new Processes(root),
      selection: { systems: [], chosen: [], paths: [] },
      skipPolicy: { strict: true, without: [] },
      signal: new AbortController().signal,
      onStep: () => {},
      onLine: () => {},
    });
  } finally {
    rmSync(directory, { recursive: true });
  }
}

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
  expect(await run(first, second, WAITING)).toMatchObject({ ok: true, output: '', summary: '3 passed, 0 failed' });
});

test('files run although none of them can be in a suite', async () => {
  expect(await run(WAITING, WAITING)).toMatchObject({ ok: true, summary: '2 passed, 0 failed' });
});

test('failures, errors while loading and skips name their file', async () => {
  const { ok, tally, output, notes } = await run(
    "test('fails', () => expect(1).toBe(2));",
    "throw new Error('broken');",
    "test.skip('is skipped', () => {});",
    PASSING,
  );
  expect({ ok, tally }).toEqual({ ok: false, tally: { passed: 1, failed: 2, skipped: 1 } });
  expect(output).toContain('0.test.ts › fails');
  expect(output).toContain('1.test.ts › can be loaded');
  expect(notes).toEqual([expect.stringMatching(/^must not be skipped: \S+2\.test\.ts: is skipped/)]);
});

test('a file without tests fails', async () => {
  const { ok, output } = await run(PASSING, '');
  expect(ok).toBe(false);
  expect(output).toContain('must contain at least one test');
});
