/**
 * Makes the pages' scripts from the TypeScript of `browser/`, without a bundler: types are stripped, modules are joined.
 *
 *     node orchestrator/print/page/generate.ts            writes generated/
 *     node orchestrator/print/page/generate.ts --check    exits 1 when a file there is not what would be written
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { fileURLToPath } from 'node:url';

/** Returns the sources of a module and of all that it imports at run time, dependencies first. */
function collectSources(module: URL, seen = new Set<string>()): string[] {
  if (seen.has(module.href)) return [];
  seen.add(module.href);
  const source = readFileSync(module, 'utf8');
  const imports = [...source.matchAll(/^import (?!type )[^;]*?from '(\.[^']*)';$/gm)];
  return [...imports.flatMap(([, path = '']) => collectSources(new URL(path, module), seen)), source];
}

/**
 * Joins modules: it strips types and imports, and turns exports into plain declarations. This works because the
 * modules share no top-level name and import no package at run time. A test parses the result.
 */
function joinModules(sources: readonly string[]): string {
  const bodies = sources.map((source) =>
    stripTypeScriptTypes(source)
      .replace(/^import\s[^;]*?from '[^']*';$/gm, '')
      .replace(/^export (?=const|function|class|async|let)/gm, ''),
  );
  return bodies
    .join('\n')
    .replace(/[ \t]+$/gm, '')
    .replace(/\n{3,}/g, '\n\n');
}

/** Returns the files of `generated/` by name. `shared.js` has the modules that both pages use. */
function generatedScripts(): Record<string, string> {
  const page = collectSources(new URL('../browser/main.ts', import.meta.url));
  const live = collectSources(new URL('../browser/live/main.ts', import.meta.url));
  return {
    'shared.js': joinModules(page.filter((source) => live.includes(source))),
    'page.js': joinModules(page.filter((source) => !live.includes(source))),
    'live.js': joinModules(live.filter((source) => !page.includes(source))),
  };
}

function main(): void {
  for (const [name, script] of Object.entries(generatedScripts())) {
    const path = fileURLToPath(new URL(`../generated/${name}`, import.meta.url));
    if (!process.argv.includes('--check')) writeFileSync(path, script);
    else if (readFileSync(path, 'utf8') !== script) {
      console.error(`${path} is not what browser/ generates: run node orchestrator/print/page/generate.ts`);
      process.exitCode = 1;
    }
  }
}

if (import.meta.main) main();
