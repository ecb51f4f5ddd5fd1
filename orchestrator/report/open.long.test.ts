// @needs quiet-machine

/** The server of `gameday open` in a browser, with Gameday's report and with a stranger's. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { type ServedReport, serveReport } from './open.ts';
import { syntheticRecord } from './testdata/synthetic.ts';
import { launchChromium, withBrowser } from './testing/chromium.ts';
import { entryAt, idAt } from './testing/entries.ts';
import { writeReports } from './write.ts';

withBrowser('a served report', () => {
  let runDirectory: string;
  let served: ServedReport;
  let browser: Browser;

  beforeAll(async () => {
    runDirectory = mkdtempSync(join(tmpdir(), 'gameday-served-'));
    served = await serveReport(runDirectory);
    browser = await launchChromium();
  });
  afterAll(async () => {
    await browser.close();
    await served.close();
    rmSync(runDirectory, { recursive: true });
  });

  test('runs its script without an error', async () => {
    await writeReports({ record: syntheticRecord('fail'), runDirectory, dashboards: [], runbooks: [] });
    const page = await browser.newPage({ colorScheme: 'light' });
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await page.goto(served.url);
    await page.click('#theme');
    expect(await page.getAttribute('html', 'data-theme')).toBe('dark');
    expect(errors).toEqual([]);
  });

  test('is reached from the history, as a comparison is, although the sandbox allows no form', async () => {
    const entries = [entryAt(1), entryAt(0)];
    const folders = (room: string) => new Map(room === 'runs' ? [[idAt(1), runDirectory]] : []);
    writeFileSync(join(runDirectory, 'report.html'), '<h1>The report</h1>');
    const site = await serveReport(undefined, 0, {
      folders,
      complete: async () => {},
      read: () => ({ entries, notes: [] }),
    });
    try {
      const page = await browser.newPage({ viewport: { width: 390, height: 720 } });
      const errors: string[] = [];
      page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
      await page.goto(site.url);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
      await page.getByRole('link', { name: 'previous' }).click();
      await page.getByRole('link', { name: idAt(1) }).click();
      await page.waitForURL('**/report.html');
      expect([await page.textContent('h1'), errors]).toEqual(['The report', []]);
    } finally {
      await site.close();
    }
  });

  test('has no origin on loopback, and can make no request', async () => {
    const script = `fetch('/', { mode: 'no-cors' }).then(() => 'sent', () => 'refused')
      .then((result) => document.write('<p>' + origin + ' ' + result + '</p>'))`;
    writeFileSync(join(runDirectory, 'report.html'), `<script>${script}</script>`);
    const page = await browser.newPage();
    await page.goto(served.url, { waitUntil: 'commit' });
    expect(await page.textContent('p')).toBe('null refused');
  });
});
