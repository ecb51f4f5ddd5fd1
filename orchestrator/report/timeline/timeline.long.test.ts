import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { launchChromium, withBrowser } from '../testing/chromium.ts';
import { at, losingWrites, writeLogs } from '../testing/logged_run.ts';
import { writeReports } from '../write.ts';

const HOSTILE = 'ERROR </script><img src=x onerror=alert(1)><!-- "&amp;';
const RUN_SECONDS = 71;
const runDirectory = folderForEachTest();

withBrowser('the timeline in a browser', () => {
  let browser: Browser;
  let page: Page;
  const complaints: string[] = [];

  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser?.close());

  beforeEach(async () => {
    mkdirSync(join(runDirectory, 'history'));
    const lines = [1, 10, 100].flatMap((ms) => [
      {
        process: 1,
        operation: 'update',
        key: `<b>${ms}`,
        value: 'v',
        start: at(30),
        end: at(30) + ms,
        outcome: 'ok',
        node: 2,
      },
      { timed: 'write', start: at(30), ms, outcome: 'ok', process: 1 },
    ]);
    writeFileSync(join(runDirectory, 'history/0.ndjson'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    writeLogs(runDirectory, {
      'node_0.log': Array.from({ length: 600 }, (_, tick) => [tick / 10, `tick ${tick}`]),
      'node_1.log': [[25.05, HOSTILE]],
    });
    const record = { ...losingWrites(25, 30), faults: syntheticRecord('fail').faults };
    const url = pathToFileURL((await writeReports({ record, runDirectory, dashboards: [], runbooks: [] })).html).href;
    page = await browser.newPage({ viewport: { width: 1280, height: 1200 } });
    page.on('console', (message) => complaints.push(message.text()));
    page.on('pageerror', (error) => complaints.push(error.message));
    page.on('request', (request) => request.url() !== url && complaints.push(`asked for ${request.url()}`));
    await page.goto(url);
    await page.locator('#ticks span').first().waitFor();
  });

  afterEach(async () => {
    await page.close();
    expect(complaints.splice(0)).toEqual([]);
  });

  /** The point of a time, half way up the chart of operations. */
  async function pointAt(seconds: number): Promise<[number, number]> {
    const { x, y, width, height } = (await page.locator('#dots').boundingBox())!;
    return [x + (width * seconds) / RUN_SECONDS, y + height / 2];
  }

  const logTexts = () => page.locator('#log-lines .log-line > :last-child').allTextContents();

  test('a click on a dot shows its operation and the logs of its time', async () => {
    await page.mouse.click(...(await pointAt(30)));
    expect(await page.locator('.here').textContent()).toContain('tick 300');
    expect(await page.locator('#chosen').textContent()).toBe(
      '+0:30.000, took 10 ms. Client 1 at node 2: write <b>10 = v (ok)',
    );
  });

  test('a clue leads to its line, as text, between the fault and the lines of other nodes', async () => {
    await page.locator('.clue', { hasText: HOSTILE }).click();
    await page.locator('.here').waitFor();
    const texts = await logTexts();
    const place = texts.indexOf(HOSTILE);
    expect(texts.slice(place - 2, place + 2)).toEqual([
      expect.stringContaining('Fault leader-kill'),
      'tick 250',
      HOSTILE,
      'tick 251',
    ]);
    expect(await page.locator('img').count()).toBe(0);
  });

  test('the filter and the buttons reach lines beyond those that are shown', async () => {
    await page.getByText('Logs: 601 lines').click();
    await page.getByRole('button', { name: 'Later lines' }).click();
    await page.getByText('tick 290').waitFor();
    await page.getByLabel('Filter the logs').fill('599');
    await page.getByText('tick 599').waitFor();
    expect((await logTexts()).filter((text) => text.startsWith('tick'))).toEqual(['tick 599']);
  });

  test('a drag zooms the lanes and the axis, and the button undoes it', async () => {
    const width = () => page.locator('.bar:has(.down)').getAttribute('width');
    const before = await width();
    await page.mouse.move(...(await pointAt(27)));
    await page.mouse.down();
    await page.mouse.move(...(await pointAt(29)), { steps: 3 });
    await page.mouse.up();
    expect(await width()).toBe('100%');
    expect(await page.locator('#ticks').textContent()).toContain('+0:28.0');
    await page.getByRole('button', { name: 'Show the whole run' }).click();
    expect(await width()).toBe(before);
  });
});
