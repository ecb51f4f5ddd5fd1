/** Starts a stand-in for the browser that prints its rules. */
import { execFileSync } from 'node:child_process';
import { expect, test } from '@jest/globals';
import { fenceBrowser, isCallOfBrowser } from './browser.ts';

const SINK = '127.0.0.1:1';

async function rulesFor(ofK6: string[], reach = {}) {
  const shell = { PATH: process.env.PATH, K6_BROWSER_EXECUTABLE_PATH: '/bin/echo' };
  const { environment, exempt } = (await fenceBrowser(
    { open: [], lookedUp: {}, ofCopy: [], sink: SINK, ...reach },
    shell,
  ))!;
  const flag = `--host-resolver-rules=${[`MAP * ${SINK}`, ...ofK6].join(',')}`;
  const printed = execFileSync(environment.K6_BROWSER_EXECUTABLE_PATH!, [flag], { env: { ...shell, ...environment } });
  return { rules: String(printed).trim().split('=')[1]!.split(','), exempt };
}

test('the browser looks a name up itself, so it follows a pod that has moved', async () => {
  const reach = { open: [{ host: 'pod.invalid', port: 80 }], lookedUp: { 'pod.invalid:80': '192.0.2.1:80' } };
  const { rules } = await rulesFor(['MAP pod.invalid:80 192.0.2.1:80'], reach);
  expect(rules).toEqual(['MAP pod.invalid:80 pod.invalid', `MAP * ${SINK}`]);
  // The script's own address for it stays.
  expect((await rulesFor(['MAP pod.invalid:80 192.0.2.8:80'], reach)).rules[0]).toBe('MAP pod.invalid:80 192.0.2.8:80');
});

test('a wildcard is exempt from the rules, unless one of its names leads into the copy', async () => {
  const open = [{ host: '*.cdn.invalid' }, { host: '*.shop.invalid' }];
  expect(await rulesFor([], { open, ofCopy: ['*:80', 'www.shop.invalid:80'] })).toEqual({
    rules: ['EXCLUDE *.cdn.invalid', `MAP * ${SINK}`],
    exempt: ['*.cdn.invalid'],
  });
});

test("a host that the script names is never the browser's own", () => {
  const place = { host: 'safebrowsing.googleapis.com' };
  expect([isCallOfBrowser(place, ''), isCallOfBrowser(place, `get('https://${place.host}')`)]).toEqual([true, false]);
});
