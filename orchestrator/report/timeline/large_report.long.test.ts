// @needs fast-machine

import { randomUUID } from 'node:crypto';
import { appendFileSync, mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { launchChromium, withBrowser } from '../testing/chromium.ts';
import { at, losingWrites, writeLogs } from '../testing/logged_run.ts';
import { writeReports } from '../write.ts';

const runDirectory = folderForEachTest();

/** Writes a million operations, and for each a log line of over 100 bytes with a random id. */
function writeLargeRun(directory: string): void {
  mkdirSync(join(directory, 'history'));
  for (let step = 0; step < 1000; step += 1) {
    const seconds = step * 0.06;
    const operations: object[] = [];
    const logged: string[] = [];
    for (let process = 1; process <= 1000; process += 1) {
      const key = `key-${step}-${process}`;
      const start = Math.round(at(seconds) + process * 0.06);
      const ms = Number((10 ** (3 * Math.random() ** 3)).toFixed(3));
      operations.push({
        process,
        operation: 'update',
        key,
        value: `${step}`,
        start,
        end: start + Math.ceil(ms),
        outcome: 'ok',
        node: step % 3,
      });
      operations.push({ timed: 'write', start, ms, outcome: 'ok', process });
      logged.push(`${new Date(start).toISOString()} INFO request ${randomUUID()} PUT /data/${key} took ${ms} ms`);
    }
    if (step === 500) logged.push('discarding 12 entries');
    appendFileSync(join(directory, 'history/0.ndjson'), operations.map((line) => `${JSON.stringify(line)}\n`).join(''));
    writeLogs(directory, { [`node_${step % 3}.log`]: [[seconds, logged.join('\n')]] });
  }
}

withBrowser('a report of a million operations and 100 MB of logs', () => {
  test('opens in two seconds, and has the one new line', async () => {
    writeLargeRun(runDirectory);
    const logBytes = [0, 1, 2].reduce(
      (sum, node) => sum + statSync(join(runDirectory, `logs/node_${node}.log`)).size,
      0,
    );
    expect(logBytes).toBeGreaterThan(100e6);
    const { html } = await writeReports({ record: losingWrites(25, 30), runDirectory, dashboards: [], runbooks: [] });
    const browser = await launchChromium();
    try {
      const page = await browser.newPage();
      const began = performance.now();
      await page.goto(pathToFileURL(html).href);
      await page.getByText('zoom in to see all').waitFor();
      const openMs = Math.round(performance.now() - began);
      await page.locator('.clue').click();
      expect(await page.locator('.here').textContent()).toContain('discarding 12 entries');
      expect(await page.locator('.operations').textContent()).toContain('1,000,000 served');
      process.stderr.write(`${Math.round(statSync(html).size / 1e6)} MB opened in ${openMs} ms\n`);
      expect(openMs).toBeLessThan(2000);
    } finally {
      await browser.close();
    }
  });
});
