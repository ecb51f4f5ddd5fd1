/** The list of generated files. A new one needs a line here and a link in docs/README.md. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { backendsPage, faultsPage } from './backends.ts';
import { commandsPage } from './commands.ts';
import { environmentPage } from './environment.ts';
import { gateFiguresPage } from './gate_figures.ts';
import { JSON_SCHEMA, jsonSchemaFile } from './json_schema.ts';
import { SCENARIO_SCHEMA, scenarioSchema } from './scenario_schema.ts';

export interface GeneratedFile {
  /** Relative to the project's root. */
  readonly path: string;
  /** Returns the whole file. It must be the same on every machine. */
  readonly render: () => string | Promise<string>;
}

export const MANIFEST_PAGE = 'docs/reference/manifest.md';

export const GENERATED: readonly GeneratedFile[] = [
  { path: 'docs/reference/commands.md', render: commandsPage },
  { path: 'docs/reference/environment.md', render: environmentPage },
  { path: 'docs/reference/backends.md', render: backendsPage },
  { path: 'docs/reference/faults.md', render: faultsPage },
  { path: 'docs/reference/gate-figures.md', render: gateFiguresPage },
  // Its generator loads a compiler, which `npm test` should not wait for.
  { path: MANIFEST_PAGE, render: async () => (await import('./manifest.ts')).manifestPage() },
  { path: SCENARIO_SCHEMA, render: scenarioSchema },
  { path: JSON_SCHEMA, render: jsonSchemaFile },
];

/** The files that are missing or differ from what the code gives, each with the text that it should have. */
export async function staleFiles(
  root: string,
  files: readonly GeneratedFile[],
): Promise<{ path: string; text: string }[]> {
  const rendered = await Promise.all(files.map(async ({ path, render }) => ({ path, text: await render() })));
  return rendered.filter(({ path, text }) => {
    const file = join(root, path);
    return !existsSync(file) || readFileSync(file, 'utf8') !== text;
  });
}
