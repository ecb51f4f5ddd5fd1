import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const manifest = readFileSync(join(import.meta.dirname, '../package.json'), 'utf8');

/** Gameday's version, from its package.json. */
export const VERSION = (JSON.parse(manifest) as { readonly version: string }).version;
