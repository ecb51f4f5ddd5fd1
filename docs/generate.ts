/**
 * Writes the pages that are made from the code: `node docs/generate.ts`. With `--check` it writes nothing, names
 * the stale pages, and exits with 1 if there are any.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { GENERATED, staleFiles } from './generators/files.ts';

const root = join(import.meta.dirname, '..');
const { values } = parseArgs({ options: { check: { type: 'boolean' } } });

for (const { path, text } of await staleFiles(root, GENERATED)) {
  if (values.check) {
    console.error(`${path} is stale: run \`node docs/generate.ts\``);
    process.exitCode = 1;
  } else {
    writeFileSync(join(root, path), text);
    console.log(`wrote ${path}`);
  }
}
