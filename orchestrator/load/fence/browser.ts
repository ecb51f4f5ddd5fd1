/** Makes the browser of a k6 script follow the option `hosts` as k6 itself does, by starting it through `start_browser.sh`. */

import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { type Place, placeText } from '../../model/allow.ts';
import { findProgram } from '../../programs/process/mark.ts';

/** Where k6 looks for a browser. */
const BROWSERS = [
  'headless_shell',
  'headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'google-chrome-beta',
  'google-chrome-unstable',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
];

/** Pages use Google's sign-in and search, too. These flags give the browser's own calls to them another host. */
const OWN_HOST_FLAGS = ['gaia-url', 'google-base-url'].map((flag) => `${flag}=https://browser.invalid`);
/** Matches that host, and those from which Chrome gets updates, the time, push messages and hints. */
const OWN_HOSTS = [
  /^browser\.invalid$/,
  /\.gvt\d\.com$|^connectivitycheck\.gstatic\.com$/,
  /(^|\.)(clients\d*|dl|(alt\d-)?mtalk)\.google\.com$/,
  /^(update|clientservices|content-autofill|safebrowsing|[\w-]+-pa)\.googleapis\.com$/,
];

/** Whether the browser calls a host for itself, and not for a page. That is blocked too, but no request fails for it. */
export function isCallOfBrowser({ host }: Place): boolean {
  return OWN_HOSTS.some((pattern) => pattern.test(host));
}

/**
 * Returns variables for k6. There are none if no browser is found, which k6 then reports.
 * @param reached what the browser may reach, and looks up itself if `hosts` has no entry
 * @param sink where all its other connections go
 */
export function browserVariables(
  reached: readonly Place[],
  sink: string,
  shell: NodeJS.ProcessEnv,
): Record<string, string> {
  const { K6_BROWSER_EXECUTABLE_PATH: chosen, K6_BROWSER_ARGS = '', PATH = '' } = shell;
  const browser = chosen || BROWSERS.map((name) => findProgram(name, PATH, '/')).find(Boolean);
  if (browser === undefined) return {};
  // A rule of the user's could lead anywhere.
  const flags = K6_BROWSER_ARGS.split(',').filter((flag) => !/^\s*host-(resolver-)?rules\b/.test(flag));
  return {
    K6_BROWSER_EXECUTABLE_PATH: join(import.meta.dirname, 'start_browser.sh'),
    K6_BROWSER_ARGS: [...OWN_HOST_FLAGS, ...flags.filter(Boolean)].join(','),
    GAMEDAY_BROWSER: browser,
    GAMEDAY_BROWSER_RULES: [...reached.map(ruleOf), `MAP * ${sink}`].join(','),
  };
}

/** A wildcard cannot be mapped to itself. Its exclusion overrides all other rules. */
function ruleOf({ host, port }: Place): string {
  if (host.startsWith('*')) return `EXCLUDE ${host}`;
  const name = isIPv6(host) ? `[${host}]` : host;
  return `MAP ${port === undefined ? `${name}:*` : placeText({ host, port })} ${name}`;
}
