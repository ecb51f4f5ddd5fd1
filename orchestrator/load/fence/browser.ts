/** Makes the browser of a k6 script follow the option `hosts` as k6 itself does, by starting it through `start_browser.sh`. */

import { join } from 'node:path';
import { covers, hostInUrl, type Place } from '../../model/allow.ts';
import { isLoopbackName } from '../../model/routes.ts';
import { findProgram } from '../../programs/process/mark.ts';
import { addressOf, isThisMachine } from './addresses.ts';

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
  /(^|\.)(clients[1-4]?|dl|(alt\d-)?mtalk)\.google\.com$/,
  /^(update|clientservices|content-autofill|safebrowsing)\.googleapis\.com$/,
  /^(optimizationguide|passwordsleakcheck|chrome\w*)-pa\.googleapis\.com$/,
];

export interface BrowserReach {
  /** What the browser may reach, and looks up itself if `hosts` has no entry. */
  readonly open: readonly Place[];
  /** The entries of `hosts` that only k6 itself needs. They would keep the browser on an address after that has changed. */
  readonly lookedUp: Readonly<Record<string, string>>;
  /** The keys of the entries that lead into a copy. */
  readonly ofCopy: readonly string[];
  /** Where all other connections go. */
  readonly sink: string;
}

export interface BrowserFence {
  /** Variables for k6. */
  readonly environment: Readonly<Record<string, string>>;
  /** The wildcards for whose names the browser ignores `hosts`. */
  readonly exempt: readonly string[];
}

/** Whether the browser calls a host for itself, and not for a page. That is blocked too, but no request fails for it. */
export function isCallOfBrowser({ host }: Place, scriptTexts: string): boolean {
  return OWN_HOSTS.some((pattern) => pattern.test(host)) && !scriptTexts.includes(host);
}

/** Returns undefined if no browser is found, which k6 then reports. */
export async function fenceBrowser(reach: BrowserReach, shell: NodeJS.ProcessEnv): Promise<BrowserFence | undefined> {
  const { K6_BROWSER_EXECUTABLE_PATH: chosen, K6_BROWSER_ARGS = '', PATH = '' } = shell;
  const names = chosen ? [chosen] : BROWSERS;
  const browser = names.map((name) => findProgram(name, PATH, process.cwd())).find(Boolean);
  if (browser === undefined) return undefined;
  // A rule of the user's could lead anywhere.
  const flags = K6_BROWSER_ARGS.split(',').filter((flag) => !/^\s*($|host-(resolver-)?rules\b)/.test(flag));
  const rules = (await Promise.all(reach.open.map((place) => rulesOf(place, reach)))).flat();
  const skipped = Object.entries({ ...reach.lookedUp, '*': reach.sink }).map(([key, to]) => `MAP ${key} ${to}`);
  return {
    environment: {
      K6_BROWSER_EXECUTABLE_PATH: join(import.meta.dirname, 'start_browser.sh'),
      K6_BROWSER_ARGS: [...OWN_HOST_FLAGS, ...flags].join(','),
      GAMEDAY_BROWSER: browser,
      GAMEDAY_BROWSER_SKIPS: skipped.join('\n'),
      GAMEDAY_BROWSER_RULES: [...rules, `MAP * ${reach.sink}`].join(','),
    },
    exempt: rules.flatMap((rule) => /^EXCLUDE (.+)/.exec(rule)?.[1] ?? []),
  };
}

/**
 * A wildcard cannot be mapped to itself, and its exclusion overrides all other rules. So it is excluded only if that cannot lead to the
 * user's own stack.
 */
async function rulesOf({ host, port }: Place, { ofCopy }: BrowserReach): Promise<string[]> {
  const mapTo = (address: string) => [`MAP ${hostInUrl(host)}:${port ?? '*'} ${hostInUrl(address)}`];
  if (!host.startsWith('*')) return mapTo(host);
  const name = host.replace('*', 'any');
  const address = isLoopbackName(name) ? '127.0.0.1' : await addressOf(name);
  if (address !== undefined && isThisMachine(address)) return mapTo(address);
  const reachesCopy = ofCopy.some((key) => covers([{ host }], { host: key.replace(/:\d+$/, '') }));
  return reachesCopy ? [] : [`EXCLUDE ${host}`];
}
