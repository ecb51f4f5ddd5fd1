/** What a file that a user wrote means by `gameday/…`, where no node_modules has it: the Gameday that runs it. */
import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';

const ROOT = join(import.meta.dirname, '../../..');
const { exports } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly exports: Readonly<Record<string, string | { readonly default: string }>>;
};

/** What package.json exports, as files: `{ 'gameday/script': '/…/kit/script.ts' }`. A clone has the sources only. */
export const OWN_MODULES: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(exports).flatMap(([path, target]) => {
    if (typeof target === 'string' || path.includes('*')) return [];
    const file = target.default.replace('./dist/', '').replace(/\.js$/, extname(import.meta.filename));
    return [[`gameday${path.slice(1)}`, join(ROOT, file)]];
  }),
);
