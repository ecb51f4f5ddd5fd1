/** Chromium, for tests of the pages. */
import { accessSync, constants } from 'node:fs';
import path from 'node:path';
import { type Browser, chromium } from 'playwright-core';
import { describeWith } from '../../../basics/testing/needs.ts';

const FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** `CHROMIUM`, else a browser of that family on the PATH. */
function findChromium(): string | null {
  const directories = (process.env.PATH ?? '').split(path.delimiter);
  const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
  const candidates = [
    process.env.CHROMIUM ?? '',
    ...directories.flatMap((directory) => names.map((name) => path.join(directory, name))),
  ];
  return (
    candidates.find((file) => {
      try {
        accessSync(file, constants.X_OK);
        return file !== '';
      } catch {
        return false;
      }
    }) ?? null
  );
}

const executablePath = findChromium();
export const withBrowser = describeWith('chromium', executablePath !== null);

export function launchChromium(): Promise<Browser> {
  return chromium.launch({ executablePath: executablePath ?? '', args: FLAGS });
}
