// @needs time

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { textOrEmpty } from '../basics/or_undefined.ts';
import { temporaryFolder } from '../basics/testing/folders.ts';
import { testOnLinux } from '../basics/testing/needs.ts';
import { until } from '../basics/until.ts';
import { measureSearches } from './search/measure.ts';
import { sampleBug } from './search/testing/samples.ts';
import { testContext } from './testing/context.ts';

const TEST_MS = 600_000;
const folder = temporaryFolder();

test(
  'ends a search at its bug, shows one that cannot run, and goes on from its file',
  async () => {
    const results = join(folder, 'whole');
    const bugs = [sampleBug(), sampleBug({ id: 'wrong', nodes: 999 })];
    // The test's own time is over long before that of the search.
    using context = testContext({ results, seeds: 1, minutes: 60, contenders: ['current'] });
    const first = await measureSearches(bugs, context);
    expect(first.tables!.bugs).toMatchObject([
      { id: 'lost', found: 1, median_seconds: expect.any(Number) },
      { id: 'wrong', searches: 0, not_run: 1 },
    ]);
    expect(first.tables!.bugs![0]!.load_share).toBeGreaterThan(0);
    expect(first.notes.at(-1)).toMatch(/could not run: 999 nodes/);

    expect(await measureSearches(bugs, context)).toEqual(first);
    expect(readFileSync(results, 'utf8').match(/"id":"\w+"/g)).toEqual(
      ['lost', 'wrong', 'wrong'].map((id) => `"id":"${id}"`),
    );
    expect(context.running()).toEqual([]);
  },
  TEST_MS,
);

testOnLinux(
  'an interruption leaves no process, no folder and no result',
  async () => {
    const results = join(folder, 'interrupted');
    const controller = new AbortController();
    using context = testContext({ results, mended: true }, controller.signal);
    const ended = measureSearches([sampleBug()], context).catch((error) => error);
    const nodes = () =>
      readdirSync('/proc').filter((pid) =>
        textOrEmpty(`/proc/${pid}/environ`).includes(`GAMEDAY_RUN_DIRECTORY=${context.directory}/`),
      );
    await until(() => nodes().length > 0, { everyMs: 200, withinMs: TEST_MS });
    controller.abort(new Error('Ctrl-C'));
    expect(await ended).toMatchObject({ message: 'Ctrl-C' });
    expect([nodes(), context.running(), readdirSync(`${results}.d`), readFileSync(results, 'utf8')]).toEqual([
      [],
      [],
      [],
      '',
    ]);
    expect(readdirSync(context.directory)).toEqual(['processes.json']);
  },
  TEST_MS,
);
