/**
 * Makes the pages' scripts from the TypeScript of `browser/`, without a bundler: types are stripped, modules are joined.
 *
 *     npm run node -- orchestrator/report/page/generate.ts            writes generated/
 *     npm run node -- orchestrator/report/page/generate.ts --check    exits 1 when a file there is not what would be written
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The scripts in `generated/`, each with its entry point. */
const SCRIPTS = { 'page.js': '../browser/main.ts', 'live.js': '../browser/live/main.ts' } as const;
type ScriptName = keyof typeof SCRIPTS;

/** Returns the sources of a module and of all that it imports at run time, dependencies first. */
function collectSources(module: URL, seen = new Set<string>()): string[] {
  if (seen.has(module.href)) return [];
  seen.add(module.href);
  const source = readFileSync(module, 'utf8');
  const imports = [...source.matchAll(/^import (?!type )[^;]*?from '(\.[^']*)';$/gm)];
  return [...imports.flatMap(([, path = '']) => collectSources(new URL(path, module), seen)), source];
}

/**
 * Joins modules into one script: it strips types and imports, and turns exports into plain declarations. This works
 * because the modules share no top-level name and import no package at run time. A test parses the result.
 */
function joinModules(sources: readonly string[]): string {
  // Jest has a `node:module` of its own, which cannot strip types.
  const { stripTypeScriptTypes } = process.getBuiltinModule('node:module');
  const bodies = sources.map((source) =>
    stripTypeScriptTypes(source)
      .replace(/^import\s[^;]*?from '[^']*';$/gm, '')
      .replace(/^export (?=const|function|class|async|let)/gm, ''),
  );
  return `(() => {\n'use strict';\n${bodies.join('\n')}\n})();\n`.replace(/[ \t]+$/gm, '').replace(/\n{3,}/g, '\n\n');
}

export function generatedScript(name: ScriptName = 'page.js'): string {
  return joinModules(collectSources(new URL(SCRIPTS[name], import.meta.url)));
}

function scriptPath(name: ScriptName): string {
  return fileURLToPath(new URL(`../generated/${name}`, import.meta.url));
}

export function committedScript(name: ScriptName = 'page.js'): string {
  return readFileSync(scriptPath(name), 'utf8');
}

function main(): void {
  for (const name of Object.keys(SCRIPTS) as ScriptName[]) {
    if (!process.argv.includes('--check')) {
      writeFileSync(scriptPath(name), generatedScript(name));
    } else if (committedScript(name) !== generatedScript(name)) {
      console.error(
        `${scriptPath(name)} is not what browser/ generates: run npm run node -- orchestrator/report/page/generate.ts`,
      );
      process.exitCode = 1;
    }
  }
}

if (import.meta.main) main();
