import { expect, test } from '@jest/globals';
import { request } from 'undici';
import { LivePage } from './live_page.ts';

test('renders only when somebody looks, once for all, and only for its own host name', async () => {
  let renders = 0;
  const page = new LivePage(async () => `page ${++renders}`);
  const url = await page.start();
  expect((await request(url, { headers: { host: 'other.example' } })).statusCode).toBe(421);
  expect((await fetch(`${url}run.json`)).status).toBe(404);
  expect(renders).toBe(0);
  const texts = await Promise.all(['', '', 'version'].map(async (path) => (await fetch(url + path)).text()));
  expect(texts).toEqual(['page 1', 'page 1', '1']);
  await page.stop();
  await expect(fetch(url)).rejects.toThrow();
});

test('a page that cannot be made asks the browser to try again', async () => {
  const page = new LivePage(() => Promise.reject(new Error('Prometheus is gone')));
  const { status, headers } = await fetch(await page.start());
  await page.stop();
  expect([status, headers.get('refresh')]).toEqual([503, '1']);
});
