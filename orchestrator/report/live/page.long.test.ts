// @needs quiet-machine

import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { until } from '../../../basics/until.ts';
import { PROJECT_ROOT } from '../../inputs/project.ts';
import { launchChromium, withBrowser } from '../testing/chromium.ts';
import { LivePage } from './server.ts';
import { forbiddenFiring, runningRecord, SteadyMonitoring, subjectOf } from './testing/invented.ts';

const WHERE = 'The report is /runs/<1>/report.html, and "gameday open 1" shows it.';
const SCRIPT = '<img src=x onerror=alert(1)>';

withBrowser('the live page in a browser', () => {
  let browser: Browser;
  let server: LivePage;
  let page: Page;
  let complaints: string[];
  let chartRequests: URLSearchParams[];

  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser?.close());
  afterEach(async () => {
    await page.close();
    await server.stop();
  });

  async function visit(width = 1280) {
    const from = Date.now() - 30_000;
    const monitoring = new SteadyMonitoring();
    const dashboards = [join(PROJECT_ROOT, 'grafana/dashboards/faults.json')];
    server = new LivePage(
      subjectOf(runningRecord(from, { node: 1, injectedAt: from + 10_000 }), { dashboards, whereIsReport: WHERE }),
    );
    server.monitor(monitoring);
    page = await browser.newPage({ viewport: { width, height: 720 } });
    complaints = [];
    chartRequests = [];
    page.on('console', (message) => complaints.push(message.text()));
    page.on('pageerror', (error) => complaints.push(error.message));
    page.on('requestfinished', (request) => {
      const { pathname, searchParams } = new URL(request.url());
      if (pathname === '/charts') chartRequests.push(searchParams);
    });
    await page.goto(await server.start());
    await page.locator('.mark-names', { hasText: 'leader-kill' }).waitFor();
    return { from, monitoring };
  }

  const says = (word: string) => page.locator('#word', { hasText: word }).waitFor();

  async function bottomOf(selector: string): Promise<number> {
    const { y, height } = (await page.locator(selector).last().boundingBox())!;
    return y + height;
  }

  test('turns red in place, with what, when and the charts on its first screen', async () => {
    const { from, monitoring } = await visit();
    await says('RUNNING');
    await page.evaluate('window.isSamePage = true');
    monitoring.firings.push(forbiddenFiring('StaleRead', from + 15_000, { summary: SCRIPT, description: SCRIPT }));
    await says('FAILING');
    await page.locator('.mark-names', { hasText: 'StaleRead' }).waitFor();
    expect(await page.evaluate('getComputedStyle(headline).backgroundColor')).toBe('rgb(179, 22, 28)');
    expect(await page.textContent('#what')).toBe(SCRIPT);
    expect(await page.textContent('#details')).toMatch(/^StaleRead fired at \+0:15.*"leader-kill" was active/);
    expect(await page.title()).toMatch(/^✘ FAILING/);
    expect(await bottomOf('#large canvas')).toBeLessThan(720);
    expect(await page.evaluate('window.isSamePage')).toBe(true);
    expect(complaints).toEqual([]);
  });

  test('keeps the zoom, hidden series, open folds and scrolling, and queries a dashboard only when it is open', async () => {
    await visit();
    expect(chartRequests.filter((query) => query.has('dashboard'))).toEqual([]);
    const { x, y } = (await page.locator('#large .u-over').first().boundingBox())!;
    await page.mouse.move(x + 100, y + 50);
    await page.mouse.down();
    await page.mouse.move(x + 250, y + 50, { steps: 3 });
    await page.mouse.up();
    await page.getByRole('button', { name: 'p99' }).click();
    await page.click('[data-dashboard] summary');
    await page.locator('[data-dashboard] canvas').first().waitFor();
    await page.evaluate('scrollTo(0, 300)');
    chartRequests = [];
    await until(() => chartRequests.length > 3 && chartRequests.some((query) => query.has('dashboard')));
    const spans = new Set(chartRequests.map((query) => Number(query.get('to')) - Number(query.get('from'))));
    expect([...spans].map((ms) => ms < 20_000)).toEqual([true]);
    expect(await page.getByRole('button', { name: 'p99' }).first().getAttribute('aria-pressed')).toBe('false');
    expect(await page.evaluate('scrollY')).toBe(300);
    await page.click('#reset');
    await until(() => chartRequests.some((query) => Number(query.get('to')) - Number(query.get('from')) >= 70_000));
    expect(complaints).toEqual([]);
  });

  test('fits a phone', async () => {
    const { from, monitoring } = await visit(360);
    monitoring.firings.push(forbiddenFiring('AVeryLongNameOfAnAlertThatHasNoPlaceToBreakAtAll', from + 15_000));
    await says('FAILING');
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0);
    expect(await bottomOf('#details')).toBeLessThan(720);
  });

  test('says when Prometheus is gone, and when Gameday is', async () => {
    const { monitoring } = await visit();
    monitoring.silentSince = Date.now() - 10_000;
    await says('NO DATA');
    monitoring.silentSince = undefined;
    await says('RUNNING');
    await server.stop();
    await says('OFFLINE');
    expect(await page.textContent('#details')).toContain('gameday resume');
    expect(await page.textContent('#details')).toContain(WHERE);
  });

  test('ends as the report', async () => {
    await visit();
    await server.stop(async () => '<!doctype html><body><h1 id="final">The report</h1>', 60_000);
    expect(await page.textContent('#final')).toBe('The report');
    expect(await page.textContent('.notice')).toContain(WHERE);
  });

  test('says where the report is if the server is gone before the page asks for it', async () => {
    await visit();
    await page.route(/\/(ready)?$/, (route) => route.abort());
    await server.stop(async () => 'The report', 500);
    expect(await page.textContent('#word')).toBe('ENDED');
    expect(await page.textContent('#details')).toBe(WHERE);
  });
});
