/** Resolves `gameday/…` in a user's file to the running Gameday, for projects that have not installed it. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MODULE_ENDING } from '../../../basics/installation.ts';

const ROOT = join(import.meta.dirname, '../../..');
const { exports } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly exports: Readonly<Record<string, string | { readonly default: string }>>;
};

/** The file of each export of package.json: `{ 'gameday/script': '/…/api/script.ts' }`. In a clone these are the sources. */
export const OWN_MODULES: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(exports).flatMap(([path, target]) => {
    if (typeof target === 'string' || path.includes('*')) return [];
    const file = target.default.replace('./dist/', '').replace(/\.js$/, MODULE_ENDING);
    return [[`gameday${path.slice(1)}`, join(ROOT, file)]];
  }),
);
