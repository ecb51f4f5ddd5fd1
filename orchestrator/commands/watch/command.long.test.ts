import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Homes } from '../../testing/bare/home.ts';
import { Playground, portForUp } from '../../testing/cli.ts';

const playground = new Playground();
const homes = new Homes();
const system = homes.with('home', '');

function watchWith(...rules: object[]) {
  writeFileSync(join(dirname(system), 'rules/bare.rules.yml'), JSON.stringify({ groups: [{ name: 'bare', rules }] }));
  return playground.start('watch', '--system', system, '--interval', '1');
}

beforeAll(async () => {
  expect(await playground.run('up', '--system', system, '--port', String(portForUp()))).toMatchObject({ code: 0 });
}, 60_000);

afterAll(async () => {
  await playground.remove();
  homes.remove();
}, 60_000);

test('the time before the first scrape of a standing cluster fires no alert', async () => {
  const watch = watchWith(
    { alert: 'Missing', expr: 'absent(up{job="bare"})', keep_firing_for: '5m' },
    { alert: 'Scraped', expr: 'count(up{job="bare"})' },
  );
  await watch.says('Scraped').finally(() => watch.signal('SIGINT'));
  const { code, stdout } = await watch.ended;
  expect([code, stdout]).toEqual([0, expect.not.stringContaining('Missing')]);
}, 90_000);

test('rules that Prometheus rejects are an error, not a screen without alerts', async () => {
  const { code, stderr } = await watchWith({ alert: 'A', expr: 'up', annotations: { summary: '{{ nothing }}' } }).ended;
  expect(code).toBeGreaterThan(1);
  expect(stderr).toContain('Prometheus did not load the rules');
}, 90_000);
